ARG JAVA_IMAGE=eclipse-temurin:17-jre
FROM $JAVA_IMAGE
COPY jedis-failover-*-cli.jar /srv/jedis-failover.jar
ENTRYPOINT ["java", "-jar", "/srv/jedis-failover.jar"]
