package io.github.jedisfailover.internal.monitor.election.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.jedisfailover.internal.monitor.election.message.ElectionInput;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RewriteRuleTest {
  /** The accepted lines come from Redis 7.0, Redis 8.8 and Valkey 9.1, with shortened hashes. */
  @ParameterizedTest
  @CsvSource({
    "true, '', user default on nopass ~* &* +@all",
    "true, pw, user default on #30c9 ~* &* +@all",
    "true, '', user default on nopass sanitize-payload ~* &* +@all",
    "true, pw, user default on sanitize-payload #30c9 ~* &* alldbs +@all",
    "false, '', user default on #30c9 ~* &* +@all",
    "false, pw, user default on nopass ~* &* +@all",
    "false, pw, user default on #30c9 #5e88 ~* &* +@all",
    "false, '', user default on nopass ~* resetchannels +@all",
    "false, '', user default on nopass ~* &* +@all -flushall",
    "false, '', user default on nopass skip-sanitize-payload ~* &* +@all",
    "false, '', user default off nopass ~* &* +@all",
    "false, '', user default on nopass ~* &* +@all;user other off -@all"
  })
  void onlyTheBuiltInUserIsSafe(boolean safe, String password, String users) {
    assertThat(
            RewriteRule.hasOnlyBuiltInUser(
                List.of(users.split(";")), List.of("requirepass", password)))
        .isEqualTo(safe);
  }

  @Test
  void aRejectedListIsNotSafe() {
    Object denied = new ElectionInput.ErrorReply("NOPERM");
    assertThat(RewriteRule.hasOnlyBuiltInUser(denied, List.of("requirepass", ""))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "UNSTATED, ARM64-COW-BUG",
    "ALLOWED, jedis-failover-rewrite=yes",
    "FORBIDDEN, jedis-failover-rewrite=no",
    "FORBIDDEN, jedis-failover-rewrite=no jedis-failover-rewrite=yes"
  })
  void theForbiddingWordTakesPrecedence(RewriteRule.Permission expected, String words) {
    assertThat(RewriteRule.permission(Register.parse(words))).isEqualTo(expected);
  }
}
