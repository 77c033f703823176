package io.github.jedisfailover.integration.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.base.jedis.CommandHooks;
import io.github.jedisfailover.internal.base.jedis.ExpectedMember;
import io.github.jedisfailover.internal.base.jedis.JedisMembers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringBootVersion;
import org.springframework.util.ReflectionUtils;

/**
 * Resolves each member that is used by reflection. {@link ExpectedMembersIT} varies the versions.
 */
class ExpectedMembersTest {
  private static final boolean BOOT_3 = SpringBootVersion.getVersion().startsWith("3.");

  private static List<ExpectedMember> in(Class<?> table) {
    return Stream.of(table.getDeclaredFields())
        .filter(field -> field.getType() == ExpectedMember.class)
        .map(
            field -> {
              ReflectionUtils.makeAccessible(field);
              return (ExpectedMember) ReflectionUtils.getField(field, null);
            })
        .toList();
  }

  @Test
  void jedisHasItsMembers() {
    assertThat(in(JedisMembers.class)).isNotEmpty().allMatch(ExpectedMember::exists);
    assertThat(CommandHooks.areHidden()).isFalse();
  }

  @Test
  void springAndRedissonHaveTheirMembers() {
    // The build's own class path lacks Redisson's module for Spring Data, which its starter brings.
    boolean hasFactory =
        Reflective.type("org.redisson.spring.starter.RedissonProperties").isPresent();

    assertThat(in(SpringMembers.class))
        .filteredOn(member -> !BOOT_3 || !member.equals(SpringMembers.MIN_IDLE_TIME))
        .filteredOn(member -> hasFactory || !member.equals(SpringMembers.REDISSON_OF_FACTORY))
        .isNotEmpty()
        .allMatch(ExpectedMember::exists);
  }

  @Test
  void bootHasTheMembersOfItsHealthChecks() {
    String prefix = BOOT_3 ? Boot3Health.PACKAGE : BootHealthTypes.BOOT_4;

    assertThat(Stream.of(false, true))
        .flatMap(reactive -> new BootHealthTypes(prefix, reactive).members())
        .allMatch(ExpectedMember::exists);
    if (BOOT_3) {
      assertThat(Boot3Health.MEMBERS).allMatch(ExpectedMember::exists);
    }
  }
}
