package io.github.jedisfailover.internal.program.sentinel.conf;

import io.github.jedisfailover.internal.program.sentinel.conf.option.ConfWords;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Lists the directives of Valkey, and of Redis releases other than 7.0, that a Sentinel does not
 * need. Their lines are kept unchanged. Other unknown names are rejected, as in Redis, because they
 * may be misspellings of an option that protects the monitor.
 */
@NullMarked
final class IgnoredDirectives {
  private static final Set<String> NAMES =
      names(
          """
          active-defrag-cycle-us aof-load-corrupt-tail-max-size
          aof-rewrite-cpulist array-slice-size array-sparse-kmax
          array-sparse-kmin availability-zone backupdirname bgsave-cpulist bio-cpulist
          client-default-resp cluster-announce-client-ipv4 cluster-announce-client-ipv6
          cluster-announce-client-port cluster-announce-client-tls-port
          cluster-announce-human-nodename cluster-blacklist-ttl cluster-compatibility-sample-ratio
          cluster-config-save-behavior
          cluster-databases cluster-manual-failover-timeout cluster-ping-interval
          cluster-slot-migration-handoff-max-lag-bytes cluster-slot-migration-log-max-len
          cluster-slot-migration-max-archived-tasks cluster-slot-migration-sync-buffer-drain-timeout
          cluster-slot-migration-write-pause-timeout cluster-slot-stats-enabled
          commandlog-execution-slower-than commandlog-large-reply-max-len
          commandlog-large-request-max-len commandlog-reply-larger-than
          commandlog-request-larger-than commandlog-slow-execution-max-len
          config-rewrite-source-aware debug-context dual-channel-replication-enabled
          enable-debug-assert events-per-io-thread extended-redis-compatibility gopher-enabled
          hash-max-template-entries hash-min-template-entries hash-rdb-load-max-template-entries
          hash-rdb-load-min-template-entries hash-rdb-load-template-disassembly-threshold hash-seed
          hide-user-data-from-log import-mode key-memory-histograms lazyexpire-nested-arbitrary-keys
          locale-collate log-format log-timestamp-format lookahead lua-enable-deprecated-api
          lua-enable-insecure-api max-new-connections-per-cycle max-new-tls-connections-per-cycle
          min-io-threads-avoid-copy-reply min-string-size-avoid-copy-reply
          min-string-size-avoid-copy-reply-threaded mptcp prefetch-batch-max-size preload-file
          primaryauth primaryuser rdb-version-check rdma-bind rdma-completion-vector rdma-port
          rdma-rx-size repl-mptcp repl-rdb-channel replica-full-sync-buffer-limit req-res-logfile
          server-cpulist set-max-listpack-entries set-max-listpack-value slot-migration-max-failover-repl-bytes
          slowlog-entry-max-argc slowlog-entry-max-string-len stream-idmp-duration
          stream-idmp-maxsize tls-auth-clients-user tls-auto-reload-interval unixsocketgroup
          vset-force-single-threaded-execution
          """);

  /** New values of older options, each after its option's name. */
  private static final Set<String> VALUES =
      Set.of(
          "loglevel nothing",
          "maxmemory-policy allkeys-lrm",
          "maxmemory-policy volatile-lrm",
          "repl-diskless-load flush-before-load");

  private IgnoredDirectives() {}

  private static Set<String> names(String text) {
    return Set.of(text.strip().split("\\s+"));
  }

  /**
   * The name of the line's directive, if the line is ignored.
   *
   * @param words the whole line
   */
  static Optional<String> option(List<String> words) {
    if (words.size() < 2) {
      return Optional.empty();
    }
    String name = ConfWords.lower(words.get(0));
    boolean known =
        NAMES.contains(name)
            || words.size() == 2 && VALUES.contains(name + " " + ConfWords.lower(words.get(1)));
    return Optional.of(name).filter(n -> known);
  }
}
