package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.github.jedisfailover.testing.RedisServers;
import io.github.jedisfailover.testsupport.ChildJvm;
import io.github.jedisfailover.testsupport.LogLines;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.data.redis.connection.jedis.JedisConnection;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import redis.clients.jedis.CommandObjects;

/**
 * Starts an application on copies of Spring Data and Jedis whose private fields have other names.
 */
class MissingMembersIT {
  private static final Map<Class<?>, Set<String>> RENAMED =
      Map.of(
          JedisConnection.class, Set.of("pipelinedResults", "txResults"),
          RedisTemplate.class, Set.of("scriptExecutor"),
          RedisMessageListenerContainer.class, Set.of("subscriptionExecutor"),
          CommandObjects.class, Set.of("keyPreProcessor"));

  @Test
  void theApplicationWorksAndEachLostCorrectionHasOneWarning(@TempDir Path classes)
      throws Exception {
    for (Class<?> owner : RENAMED.keySet()) {
      for (Class<?> type : owner.getNestMembers()) {
        copyWithOtherNames(type, RENAMED.get(owner), classes);
      }
    }

    BootBuild build = new BootBuild(classes, classes + File.pathSeparator + ChildJvm.classPath());
    try (BootProcess application = build.start(Application.class.getName())) {
      application.awaitExit(0);
    }
  }

  private static void copyWithOtherNames(Class<?> type, Set<String> fields, Path classes)
      throws IOException {
    ClassWriter copy = new ClassWriter(0);
    new ClassReader(type.getName()).accept(new Renaming(copy, fields), 0);
    Path file = classes.resolve(type.getName().replace('.', '/') + ".class");
    Files.createDirectories(file.getParent());
    Files.write(file, copy.toByteArray());
  }

  private static final class Renaming extends ClassVisitor {
    private final Set<String> fields;

    Renaming(ClassVisitor next, Set<String> fields) {
      super(SpringAsmInfo.ASM_VERSION, next);
      this.fields = fields;
    }

    private String renamed(String field) {
      return fields.contains(field) ? field + "2" : field;
    }

    @Override
    public FieldVisitor visitField(
        int access, String name, String type, String generic, Object value) {
      return super.visitField(access, renamed(name), type, generic, value);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String type, String generic, String[] thrown) {
      return new MethodVisitor(api, super.visitMethod(access, name, type, generic, thrown)) {
        @Override
        public void visitFieldInsn(int operation, String owner, String field, String fieldType) {
          super.visitFieldInsn(operation, owner, renamed(field), fieldType);
        }
      };
    }
  }

  /** Exits with 1 if an assertion fails. */
  static final class Application {
    public static void main(String[] arguments) {
      try (RedisServers servers = RedisServers.open();
          LogLines log = LogLines.from(Level.WARN)) {
        new ApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    JedisFailoverAutoConfiguration.class,
                    SpringDataBeansAutoConfiguration.class,
                    DataRedisAutoConfiguration.class))
            .withPropertyValues("jedis-failover.nodes=" + servers.start().address())
            .run(
                context -> {
                  assertWarnings(log);
                  use(context);
                  assertWarnings(log);
                });
      }
    }

    private static void assertWarnings(LogLines log) {
      assertThat(log.with("is missing or has changed"))
          .satisfiesExactlyInAnyOrder(
              line -> assertThat(line).contains("pipelinedResults", "pipelines and transactions"),
              line -> assertThat(line).contains("scriptExecutor", "Long"),
              line -> assertThat(line).contains("subscriptionExecutor", "task executor"),
              line -> assertThat(line).contains("keyPreProcessor", "stream reads"));
    }

    @SuppressWarnings("unchecked") // Spring's reads have generic varargs.
    private static void use(ApplicationContext context) {
      StringRedisTemplate redis = context.getBean(StringRedisTemplate.class);
      redis.opsForStream().add("orders", Map.of("id", "1"));
      assertThat(redis.opsForStream().read(StreamOffset.fromStart("orders"))).hasSize(1);
      List<Object> replies =
          redis.executePipelined((RedisCallback<Object>) connection -> connection.ping());
      assertThat(replies).containsExactly("PONG");

      AtomicBoolean received = new AtomicBoolean();
      context
          .getBean(RedisMessageListenerContainer.class)
          .addMessageListener((message, pattern) -> received.set(true), new ChannelTopic("news"));
      await().until(() -> redis.convertAndSend("news", "text") > 0 && received.get());
    }
  }
}
