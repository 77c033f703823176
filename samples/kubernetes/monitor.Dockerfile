ARG JAVA_IMAGE=eclipse-temurin:25-jre
FROM $JAVA_IMAGE
COPY jedis-failover-0.11.0-cli.jar /srv/jedis-failover.jar
ENTRYPOINT ["java", "-jar", "/srv/jedis-failover.jar"]
