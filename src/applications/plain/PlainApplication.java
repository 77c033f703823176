package plain;

import io.github.jedisfailover.RedisFailoverClient;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Builds its own client, and does not use the Spring integration. */
@SpringBootApplication
public class PlainApplication {
  @Bean
  RedisFailoverClient client(@Value("${node}") String node) {
    return RedisFailoverClient.builder().nodes(node).build();
  }

  public static void main(String[] arguments) {
    try (var context = SpringApplication.run(PlainApplication.class, arguments)) {
      context.getBean(RedisFailoverClient.class).incr("starts");
    }
  }
}
