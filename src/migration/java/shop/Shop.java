package shop;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.test.context.TestContextManager;

/**
 * An application that knows nothing of Jedis Failover. It starts an instance for each line of
 * arguments on its standard input, and exits at the end of that input.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class Shop {
  public static void main(String[] unused) {
    List<ConfigurableApplicationContext> instances = new ArrayList<>();
    try (BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        String[] words = line.split(" ");
        switch (words[0]) {
          case "stop" -> {
            instances.forEach(ConfigurableApplicationContext::close);
            instances.clear();
          }
          case "slice" -> slice(words[1]);
          default -> instances.add(SpringApplication.run(Shop.class, words));
        }
        System.out.println("DONE");
      }
    } catch (Exception | LinkageError e) {
      e.printStackTrace();
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  /** Loads the context of a {@code @DataRedisTest} as JUnit would, and saves an entity. */
  private static void slice(String node) throws ClassNotFoundException {
    System.setProperty("jedis-failover.nodes", node);
    System.setProperty("jedis-failover.static-nodes", "true");
    Class<?> test =
        Class.forName("shop.boot" + SpringBootVersion.getVersion().charAt(0) + ".Slice");
    try (var context =
        (ConfigurableApplicationContext)
            new TestContextManager(test).getTestContext().getApplicationContext()) {
      String factory = context.getBean(RedisConnectionFactory.class).getClass().getSimpleName();
      if (!factory.equals("FailoverConnectionFactory")) {
        throw new IllegalStateException(
            "The slice uses " + factory); // It would write to localhost:6379.
      }
      context.getBean(Orders.class).save(new Order("1", "slice"));
    } finally {
      System.clearProperty("jedis-failover.nodes");
      System.clearProperty("jedis-failover.static-nodes");
    }
  }
}
