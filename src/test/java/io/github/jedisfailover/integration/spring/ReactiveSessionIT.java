package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.session.ReactiveFindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;

import io.github.jedisfailover.config.ElectionMode;
import io.github.jedisfailover.testing.ReplicatedRedis;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.session.data.redis.ReactiveRedisIndexedSessionRepository;
import org.springframework.session.data.redis.config.annotation.web.server.EnableRedisIndexedWebSession;
import org.springframework.session.events.SessionExpiredEvent;

/** Runs Spring Session's reactive indexed repository on the reactive connection factory. */
class ReactiveSessionIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Configuration(proxyBeanMethods = false)
  @EnableRedisIndexedWebSession
  static class Sessions {
    final List<String> expired = new CopyOnWriteArrayList<>();

    @EventListener
    void onExpiry(SessionExpiredEvent event) {
      expired.add(event.getSessionId());
    }
  }

  @Test
  void aSessionExpiresOutsideDatabaseZero() {
    try (var redis = ReplicatedRedis.builder().election(ElectionMode.NODES).replicas(0).start()) {
      ReactiveApplication.at(redis.master())
          .withPropertyValues("spring.data.redis.database=3")
          .withUserConfiguration(Sessions.class)
          .run(
              context -> {
                var sessions = context.getBean(ReactiveRedisIndexedSessionRepository.class);
                var template = context.getBean(StringRedisTemplate.class);
                var session = Objects.requireNonNull(sessions.createSession().block());
                session.setAttribute(PRINCIPAL_NAME_INDEX_NAME, "ada");
                sessions.save(session).block();
                assertThat(template.keys("*:ada")).hasSize(1);
                await()
                    .atMost(TIMEOUT)
                    .until(
                        () ->
                            redis
                                .master()
                                .command("PUBLISH", "__keyevent@3__:expired", "other")
                                .equals(1L));

                // Redis reports a deletion instead if the time has passed within the command.
                template.expire(
                    "spring:session:sessions:expires:" + session.getId(), Duration.ofMillis(500));

                await()
                    .atMost(TIMEOUT)
                    .untilAsserted(
                        () -> {
                          assertThat(context.getBean(Sessions.class).expired)
                              .containsExactly(session.getId());
                          assertThat(template.keys("*:ada")).isEmpty();
                        });
              });
    }
  }
}
