package io.github.jedisfailover.internal.client.pool;

import io.github.jedisfailover.internal.client.pool.connection.NodeConnection;
import io.github.jedisfailover.topology.MasterProcess;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * Keeps callers from a server process that nobody has judged yet: a supervisor starts a dead master
 * within milliseconds, and callers connect before any monitor looks. The first new connection that
 * meets such a process is enough: the others fail without connecting, until there is news.
 * Thread-safe.
 */
@NullMarked
final class RunIdGate {
  private volatile MasterProcess usable = MasterProcess.ANY;
  private volatile MasterProcess refusing; // the word by which another process was refused

  /** For the pool of the next master: a late look at the former one must not shut it. */
  RunIdGate next() {
    RunIdGate next = new RunIdGate();
    next.usable = usable;
    return next;
  }

  void told(MasterProcess word) {
    if (!word.equals(usable)) { // the same again is no news
      usable = word;
    }
  }

  boolean isShut() {
    return isShut(usable);
  }

  private boolean isShut(MasterProcess word) {
    return word.held() || word == refusing;
  }

  /**
   * @throws JedisConnectionException if the process at the other end is not to be used
   */
  void admit(NodeConnection made, Runnable connect) {
    MasterProcess word = usable;
    if (!isShut(word)) {
      made.server().askProcessAtOnce(word.judged());
      connect.run();
      String process = word.judged() ? made.server().process("") : "";
      if (process.isEmpty() || word.admits(process)) { // empty: the user may not ask
        return;
      }
      refusing = word; // not for ever: news that came meanwhile are another word
    }
    throw new JedisConnectionException(
        "The master has restarted, and the monitors have not checked it for data loss yet");
  }
}
