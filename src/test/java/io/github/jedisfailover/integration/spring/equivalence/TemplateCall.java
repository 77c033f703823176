package io.github.jedisfailover.integration.spring.equivalence;

import java.util.function.Function;
import org.springframework.data.redis.core.RedisOperations;

/** One use of a template on the {@link SampleData}. */
record TemplateCall(String name, Function<RedisOperations<String, String>, Object> body) {}
