package io.github.jedisfailover;

import io.github.jedisfailover.config.PromoteOption;
import io.github.jedisfailover.health.HealthReport;
import io.github.jedisfailover.internal.base.jedis.JedisVersion;
import io.github.jedisfailover.internal.client.ClientRuntime;
import io.github.jedisfailover.internal.client.JedisClientFactory;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import redis.clients.jedis.UnifiedJedis;

/**
 * A Jedis client that survives the death of its master: writes go to the master, reads to replicas,
 * and a failover needs no code in the application.
 *
 * <pre>{@code
 * try (RedisFailoverClient redis = RedisFailoverClient.builder()
 *     .nodes("10.0.0.1:6379", "10.0.0.2:6379", "10.0.0.3:6379") // any may be the master
 *     .build()) {
 *   redis.set("order:1", "paid");          // the master
 *   String state = redis.get("order:1");   // a replica that has this write, or the master
 * }
 * }</pre>
 *
 * <p><b>What happens to a call.</b>
 *
 * <ul>
 *   <li>Not sent, or refused by a node that is no master (any more) or still loading: repeated
 *       until {@code callTimeout}, then {@code MasterUnavailableException}. Certainly not applied.
 *   <li>A read that fails is repeated on the next node; {@code ReplicaUnavailableException} when
 *       none that the policy allows answers in time.
 *   <li>A write that was sent and got no reply is retried if {@link FailoverBuilder#retryWrites
 *       retryWrites} proves that the new master lacks it. Otherwise it throws {@code
 *       OutcomeUnknownException}, and may have been applied. {@code RetryPolicy.repeating(..)} opts
 *       in to repeats by side effect; see {@link io.github.jedisfailover.config.SideEffect}.
 *   <li>Any other reply of the server, errors included, goes to the caller as it is.
 * </ul>
 *
 * <p><b>What can be lost.</b> By default, a write returns once a replica has it, so with three or
 * more nodes and this library's monitors, no single failure loses it. See {@link
 * io.github.jedisfailover.config.Durability}.
 *
 * <p><b>Pipelines</b> follow the same rules, command by command and without breaking their order:
 * see {@link FailoverPipeline}. <b>Transactions</b> stay on one master: {@link #transaction} and
 * {@link #transact}. <b>Scripts</b> that this client has loaded or evaluated are known on every
 * node: where {@code EVALSHA} finds a node without the script, a promoted one say, its text is
 * sent.
 *
 * <p><b>Subscriptions</b> go on at the next node; see {@link
 * #subscribe(redis.clients.jedis.JedisPubSub, String...)}. <b>Commands that wait</b>, such as
 * {@code BLPOP}, wait on at the next master for the time that is left, unless they may have taken
 * something: then as for any write with an unknown outcome. A <b>cursor or iteration</b> is never
 * continued on another server: {@code CursorLostException}. Each waiting call and each subscription
 * holds a connection of the pool.
 *
 * <p><b>Client-side caching</b> is off unless the builder is given a {@link
 * FailoverBuilder#cacheConfig cacheConfig}. Thread-safe; friendly to virtual threads.
 */
public class RedisFailoverClient extends RoutedJedis {
  private final FailoverSettings settings;

  RedisFailoverClient(ClientRuntime runtime) {
    super(runtime, runtime.own(), runtime.provider());
    settings = new FailoverSettings(runtime.settings());
  }

  /** Creates the unusable instance behind a CDI proxy. Applications do not call this. */
  protected RedisFailoverClient() {
    settings = null;
  }

  /**
   * A builder with the defaults. With Jedis 3 or 4, the JVM cannot link this class, and throws
   * {@link NoClassDefFoundError}. The manual's page "Other clients" has the remedy.
   *
   * @return the builder
   * @throws io.github.jedisfailover.exceptions.UnsupportedJedisException if the Jedis on the class
   *     path is older than 6.0
   */
  public static Builder builder() {
    JedisVersion.check();
    return new Builder();
  }

  /**
   * Reports this client's health. It tests the login and writes at the master about once per second
   * at most, changes no data, and waits up to 200 ms for the result. It is thread-safe, and also
   * works once the client is closed.
   *
   * @return the report
   */
  public HealthReport health() {
    return runtime.observation().health();
  }

  /**
   * All that is needed to report a defect, as text of at most about 100 kB: versions, settings,
   * health, topology, pools, voters, parked calls, the last failures and events. It contains no
   * password, key or value. It checks the master as {@link #health()} does, and is thread-safe.
   *
   * @return the text, with line feeds
   */
  public String dump() {
    return runtime.observation().dump();
  }

  /**
   * A session whose reads see its own writes, with this client's read policy.
   *
   * @return a new session that has nothing to see yet
   */
  public FailoverSession session() {
    return session(SessionToken.NONE);
  }

  /**
   * A session that also sees what the session saw that made the token.
   *
   * @param token of a session of any client of this group
   * @return a new session
   */
  public FailoverSession session(SessionToken token) {
    Objects.requireNonNull(token, "token");
    return alike(
        new FailoverSession(runtime, runtime.readFrom(), FailoverSession.begin(runtime, token)));
  }

  /**
   * Makes this replica the master, without losing a write: the master's writes wait, at most 1.5 s
   * and three quarters of {@code downAfter}, until the replica has all of them; then the two change
   * roles. Calls of this client that wait meanwhile go to the new master; a script that writes may
   * end as {@code OutcomeUnknownException}. If the replica does not catch up in time nothing is
   * changed and the old master takes writes again. If the master fails meanwhile, the exception
   * says so, and the master is replaced as after any other failure.
   *
   * <p>Needs a healthy master of Redis 6.2 or later whose user may run {@code CLIENT PAUSE}, and a
   * majority of the voters or, with node election, of the nodes. Blocks for at most 30 s.
   * Thread-safe.
   *
   * @param target a replica of this group
   * @throws io.github.jedisfailover.exceptions.SwitchoverFailedException with the monitor's reason:
   *     {@code INPROG} (a failover is under way), {@code NOGOODSLAVE} (the target is no replica
   *     that may be promoted), {@code ABORTED}, or {@code ERR}, also when the time ran out; also if
   *     this client is an observer of Redis Sentinels, which take no target: use {@link
   *     #switchover()}
   * @throws UnsupportedOperationException if this client follows a source of the application's own
   */
  public void switchover(NodeAddress target) {
    runtime.handover().switchover(Optional.of(target));
  }

  /**
   * As {@link #switchover(NodeAddress)}, to the best replica. An observer of Redis Sentinels asks
   * the first that answers for {@code SENTINEL FAILOVER}: that may lose writes, unless it is one of
   * Valkey 9 or later, which is asked to coordinate it with the master.
   *
   * @throws io.github.jedisfailover.exceptions.SwitchoverFailedException with the monitor's reason
   * @throws UnsupportedOperationException if this client follows a source of the application's own
   */
  public void switchover() {
    runtime.handover().switchover(Optional.empty());
  }

  /**
   * What can be changed while this client runs.
   *
   * @return the settings in force
   */
  public FailoverSettings settings() {
    return settings;
  }

  /**
   * Makes this replica the master by hand, where nobody monitors the nodes ({@code staticNodes()}).
   * Checks first that it is a replica of the group with the same data history as the master. If the
   * master is down: that no other replica has a connection to it still, and that no replica that
   * answers has more of the replication stream. If it lives: its writes wait, at most 1.5 s, until
   * the target has all of them, and it becomes a replica; nothing is lost. Then {@code REPLICAOF NO
   * ONE}, and the group's other replicas follow the target, those that do not answer now when they
   * do; a node that has data of its own is left alone. Other clients of the group follow by
   * themselves.
   *
   * <p>A master that was down before this client started is known from its copies, if all nodes
   * that answer are copies of the same one.
   *
   * <p>Blocks for one or two seconds per node that is silent. One promotion at a time: two
   * operators that promote different replicas at once may make two masters. Thread-safe.
   *
   * @param target one of the nodes, a replica
   * @param options what the caller takes on itself; none by default
   * @throws io.github.jedisfailover.exceptions.SwitchoverFailedException with the reason: {@code
   *     INPROG}, {@code NOGOODSLAVE} (the target is no replica that may be promoted), {@code
   *     ABORTED} or {@code ERR}; the master is then the same as before, unless the reason says that
   *     the target may be a second one: it was told to become the master and is silent since
   * @throws UnsupportedOperationException without {@code staticNodes()}
   */
  public void promote(NodeAddress target, PromoteOption... options) {
    runtime.handover().promote(target, Set.copyOf(Arrays.asList(options)));
  }

  /**
   * This client as one of Jedis' own, for code with fields of that type: {@code RedisClient}, which
   * Jedis has from 7.2 on, or {@code JedisPooled}, which it has up to 7. They are closed together.
   * Like a view, it copies the current key prefix, JSON mapper and search dialect.
   *
   * @param <T> the type
   * @param type a client of Jedis' own that can be made from a {@code PooledConnectionProvider}
   * @return the client
   * @throws IllegalArgumentException if it cannot
   */
  public <T extends UnifiedJedis> T as(Class<T> type) {
    return alike(JedisClientFactory.of(type, runtime));
  }

  /**
   * Whether this client was closed.
   *
   * @return {@code true} from the first call of {@link #close()} on
   */
  public boolean isClosed() {
    return runtime.isClosed();
  }

  /**
   * Ends all threads and connections; waiting callers fail at once. If the client has its own
   * voter, the connections close after a save in progress, which is awaited for up to 5 s. Later
   * calls do nothing.
   */
  @Override
  public void close() {
    runtime.close();
  }

  /** Collects the settings and starts the client. Not thread-safe. */
  public static final class Builder extends FailoverBuilder<Builder> {
    private Builder() {}

    /**
     * Starts everything and waits for the master, at most the start timeout, or six times as long
     * in a JVM that lacks CPU. If a step fails, whatever was started is closed again. The builder
     * stays as it was.
     *
     * @return the running client
     * @throws IllegalArgumentException if settings are missing or exclude each other
     * @throws io.github.jedisfailover.exceptions.MasterUnavailableException if no master was found
     *     in time; names the nodes that were asked
     */
    public RedisFailoverClient build() {
      return new RedisFailoverClient(start());
    }
  }
}
