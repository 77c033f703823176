package redisson;

import java.util.Scanner;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Uses Redisson's starter to take the lock that each input line names. */
@SpringBootApplication
public class Application {
  public static void main(String[] arguments) {
    try (var context = SpringApplication.run(Application.class, arguments)) {
      var factory = context.getBean(StringRedisTemplate.class).getConnectionFactory();
      System.out.println("FACTORY " + factory.getClass().getSimpleName());
      Scanner input = new Scanner(System.in);
      while (input.hasNextLine()) {
        String key = input.nextLine();
        try {
          context.getBean(RedissonClient.class).getLock(key).lock();
        } catch (RedisException e) {
          System.out.println("FAILED " + e);
        }
      }
    }
  }
}
