package service;

import io.github.jedisfailover.integration.spring.FailoverConnectionFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.testcontainers.containers.GenericContainer;

/** Erases its Redis server, as a test would, and prints that server's file name. */
@SpringBootApplication
public class Application {
  @Bean
  @Profile("testcontainers")
  @ServiceConnection("redis")
  GenericContainer<?> redis(@Value("${image}") String image) {
    return new GenericContainer<>(image)
        .withCommand("redis-server --protected-mode no --dbfilename testcontainers")
        .withExposedPorts(6379);
  }

  public static void main(String[] arguments) {
    try (var context = SpringApplication.run(Application.class, arguments);
        var connection = context.getBean(FailoverConnectionFactory.class).getConnection()) {
      connection.serverCommands().flushAll();
      System.out.println("ERASED " + connection.serverCommands().getConfig("dbfilename"));
    }
  }
}
