package shop;

import org.springframework.data.annotation.Id;
import org.springframework.data.redis.core.RedisHash;
import org.springframework.data.redis.core.index.Indexed;

/** An entity with a secondary index. */
@RedisHash("orders")
public record Order(@Id String id, @Indexed String user) {}
