package aot;

import java.util.UUID;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;

/** Returns a new value whenever the cache misses. */
@Service
public class Prices {
  @Cacheable("prices")
  public String of(String product) {
    return UUID.randomUUID().toString();
  }
}
