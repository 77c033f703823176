package aot;

import java.util.Scanner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Writes the key that each input line names, and prints a cached value. */
@SpringBootApplication
@EnableCaching
public class Application {
  public static void main(String[] arguments) {
    var context = SpringApplication.run(Application.class, arguments);
    System.out.println("PORT " + context.getEnvironment().getProperty("local.server.port"));
    Scanner input = new Scanner(System.in);
    while (input.hasNextLine()) {
      String key = input.nextLine();
      context.getBean(StringRedisTemplate.class).opsForSet().add(key, "blocking");
      context
          .getBeanProvider(ReactiveStringRedisTemplate.class)
          .ifAvailable(reactive -> reactive.opsForSet().add(key, "reactive").retry(100).block());
      System.out.println(key + " " + context.getBean(Prices.class).of("tea"));
    }
    context.close();
  }
}
