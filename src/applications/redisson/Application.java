package redisson;

import io.github.jedisfailover.RedisFailoverClient;
import java.util.Scanner;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Uses Redisson's starter to take the lock that each input line names. */
@SpringBootApplication
public class Application {
  /** This is the manual's recipe. The parameter makes Spring open the Sentinel port first. */
  @Bean(destroyMethod = "shutdown")
  @Profile("recipe")
  RedissonClient redisson(RedisFailoverClient client, Environment environment) {
    Config config = new Config();
    var nodes = client.settings().nodes();
    if (nodes.size() == 1) { // A local server or a test container has no Sentinel port.
      config.useSingleServer().setAddress("redis://" + nodes.get(0)).setDatabase(client.database());
    } else {
      config
          .useSentinelServers()
          .addSentinelAddress(
              "redis://" + environment.getProperty("jedis-failover.sentinel-port.listen"))
          .setMasterName("mymaster")
          .setCheckSentinelsList(false)
          .setReadMode(ReadMode.MASTER)
          .setDatabase(client.database())
          .setPassword(environment.getProperty("spring.data.redis.password"));
    }
    return Redisson.create(config);
  }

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
