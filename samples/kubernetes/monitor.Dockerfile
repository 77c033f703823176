ARG JAVA_IMAGE=eclipse-temurin:17-jre
FROM $JAVA_IMAGE
COPY jedis-failover-0.10.0-cli.jar /srv/jedis-failover.jar
ENTRYPOINT ["java", "-jar", "/srv/jedis-failover.jar"]
