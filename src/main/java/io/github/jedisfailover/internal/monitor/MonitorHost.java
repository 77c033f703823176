package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.link.LinkAccess;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * Connects a monitor to its environment, which is an application or a standalone process. Its
 * methods run on the core's thread, so they must not wait for other threads.
 */
@NullMarked
public interface MonitorHost {
  /** Returns this monitor's ID. */
  String myId();

  /** Returns the credentials and the renamed commands for connections to this target. */
  LinkAccess access(Target target);

  /** Returns how long this target may fail to respond before it counts as down. */
  long downAfterMillis(Target target);

  /** Returns when the state is on disk. */
  void store(PersistentState state) throws IOException;

  /** Logs a Sentinel event. */
  void report(CoreAction.Report report);

  /** Logs a message for the operator. */
  void note(CoreAction.Note note);

  /** Notifies the clients in this JVM, if there are any. */
  void publish(CoreAction.PublishTopology topology);

  /**
   * Executes an action that depends on the environment: running a script, resolving a host name,
   * applying changed settings, or simulating a crash.
   */
  void carryOut(CoreAction action);
}
