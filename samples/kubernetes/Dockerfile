ARG JAVA_IMAGE=eclipse-temurin:25-jre
FROM $JAVA_IMAGE
COPY spring-boot-sample.jar /srv/shop.jar
ENTRYPOINT ["java", "-jar", "/srv/shop.jar"]
