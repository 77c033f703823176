package io.github.jedisfailover;

import io.github.jedisfailover.config.Consistency;
import io.github.jedisfailover.config.Durability;
import io.github.jedisfailover.config.ReadFrom;
import io.github.jedisfailover.config.RetryPolicy;
import io.github.jedisfailover.internal.base.settings.ClientDraft;
import io.github.jedisfailover.internal.base.settings.ClientSettings;
import io.github.jedisfailover.internal.base.settings.NamedSettings;
import io.github.jedisfailover.internal.base.settings.ResolvedConfig;
import io.github.jedisfailover.internal.base.text.Addresses;
import io.github.jedisfailover.internal.client.LiveSettings;
import io.github.jedisfailover.topology.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What can be changed while the client runs. Each setter checks its value as the builder's does,
 * acts before it returns, logs the change and tells listeners. A call takes the values in force
 * when it begins or, for its repeats, when it repeats. Thread-safe; changes take effect one after
 * the other.
 */
public final class FailoverSettings {
  private final LiveSettings live;

  FailoverSettings(LiveSettings live) {
    this.live = live;
  }

  /**
   * Which nodes serve reads.
   *
   * @return the policy in force
   */
  public ReadFrom readFrom() {
    return live.config().readFrom();
  }

  /**
   * Has reads that begin from now on served by these nodes.
   *
   * @param policy the policy
   * @return these settings
   */
  public FailoverSettings readFrom(ReadFrom policy) {
    live.readFrom(policy);
    return this;
  }

  /**
   * What reads that replicas serve are sure to see.
   *
   * @return the promise in force
   */
  public Consistency consistency() {
    return live.config().consistency();
  }

  /**
   * Has reads that begin from now on see this.
   *
   * @param promise the promise
   * @return these settings
   */
  public FailoverSettings consistency(Consistency promise) {
    live.set(ClientSettings.CONSISTENCY, promise);
    return this;
  }

  /**
   * What a confirmed write is sure to survive.
   *
   * @return the promise in force
   */
  public Durability durability() {
    return live.config().durability();
  }

  /**
   * Has writes that begin from now on keep this promise.
   *
   * @param promise the promise
   * @return these settings
   */
  public FailoverSettings durability(Durability promise) {
    live.set(ClientSettings.DURABILITY, promise);
    return this;
  }

  /**
   * Deadline of one call.
   *
   * @return the duration in force
   */
  public Duration callTimeout() {
    return live.config().callTimeout();
  }

  /**
   * Changes the deadline, also of calls under way.
   *
   * @param timeout 1 ms to 1 h, in whole milliseconds
   * @return these settings
   * @throws IllegalArgumentException if out of range
   */
  public FailoverSettings callTimeout(Duration timeout) {
    live.set(ClientSettings.CALL_TIMEOUT, timeout);
    return this;
  }

  /**
   * How calls are repeated.
   *
   * @return the policy in force
   */
  public RetryPolicy retry() {
    return live.config().retry();
  }

  /**
   * Changes how calls are repeated; for calls under way, which kinds are.
   *
   * @param policy the policy
   * @return these settings
   */
  public FailoverSettings retry(RetryPolicy policy) {
    return change("retry", ResolvedConfig::retry, b -> b.retry(policy));
  }

  /**
   * The nodes that are asked when the master is not known; with {@code staticNodes()}, all nodes.
   *
   * @return the addresses in force
   */
  public List<NodeAddress> nodes() {
    return live.config().nodes();
  }

  /**
   * Changes the nodes. With {@code staticNodes()} those are the group from now on. A voter looks
   * for the group's servers among them, and forgets a former one once it is silent; observers and
   * Sentinels know the nodes from the voters and need no change.
   *
   * @param addresses 1 to 100 different addresses
   * @return these settings
   * @throws IllegalArgumentException if an address is given twice or the number is out of range
   */
  public FailoverSettings nodes(NodeAddress... addresses) {
    return change("nodes", ResolvedConfig::nodes, b -> b.group().nodes(addresses));
  }

  /**
   * As {@link #nodes(NodeAddress...)}, each {@code host:port}, or {@code host} for port 6379. An
   * argument may be a comma-separated list.
   *
   * @param addresses 1 to 100 different addresses
   * @return these settings
   * @throws IllegalArgumentException if an address is invalid or given twice
   */
  public FailoverSettings nodes(String... addresses) {
    return nodes(Addresses.nodes("nodes", addresses));
  }

  /**
   * How long the reply to a command may take.
   *
   * @return the duration in force, zero for ever
   */
  public Duration socketTimeout() {
    return Duration.ofMillis(live.config().clientConfig().getSocketTimeoutMillis());
  }

  /**
   * Changes how long a reply may take. Connections in use go on as they are; idle ones are replaced
   * when they would be used next. From then on, the timeout also applies to the writes of {@link
   * FailoverBuilder#retryWrites retryWrites}.
   *
   * @param timeout 1 ms to 1 h, in whole milliseconds
   * @return these settings
   * @throws IllegalArgumentException if out of range
   */
  public FailoverSettings socketTimeout(Duration timeout) {
    return change(
        "socketTimeout",
        c -> c.clientConfig().getSocketTimeoutMillis() + " ms",
        b -> b.socketTimeout(timeout));
  }

  /**
   * How long connecting may take.
   *
   * @return the duration in force
   */
  public Duration connectionTimeout() {
    return Duration.ofMillis(live.config().clientConfig().getConnectionTimeoutMillis());
  }

  /**
   * Changes how long connecting may take.
   *
   * @param timeout 1 ms to 1 h, in whole milliseconds
   * @return these settings
   * @throws IllegalArgumentException if out of range
   */
  public FailoverSettings connectionTimeout(Duration timeout) {
    return change(
        "connectionTimeout",
        c -> c.clientConfig().getConnectionTimeoutMillis() + " ms",
        b -> b.connectionTimeout(timeout));
  }

  /**
   * Changes a setting by its name, as {@link FailoverBuilder#settings(java.util.Map)} reads it:
   * those above, and others of which the page <em>Configuration</em> of the documentation says so.
   *
   * @param name of the setting, {@code callTimeout} or {@code retry.maxAttempts} say
   * @param value {@code 2s} say
   * @return these settings
   * @throws IllegalArgumentException if there is no such setting, if it cannot be changed while the
   *     client runs, or if the value is wrong
   */
  public FailoverSettings change(String name, String value) {
    live.change(
        NamedSettings.canonical(Objects.requireNonNull(name, "name")),
        Objects.requireNonNull(value, name));
    return this;
  }

  private FailoverSettings change(
      String setting, Function<ResolvedConfig, Object> value, Consumer<ClientDraft> change) {
    live.change(setting, value, change);
    return this;
  }
}
