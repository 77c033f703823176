package io.github.jedisfailover.internal.monitor;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.internal.monitor.link.LinkAccess;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * What a monitor is part of: an application, or a process of its own. Called on the core's thread,
 * so it never waits for others.
 */
@NullMarked
public interface MonitorHost {
  /** This monitor's identity. */
  String myId();

  /** How connections to this far end log in, and what it calls the commands. */
  LinkAccess access(Target target);

  /** The silence after which this far end counts as down. */
  long downAfterMillis(Target target);

  /** Returns when the state is on disk. */
  void store(PersistentState state) throws IOException;

  /** Tells people, in Sentinel's words. */
  void report(CoreAction.Report report);

  /** Tells people. */
  void note(CoreAction.Note note);

  /** Tells the clients in this JVM, if there are any. */
  void publish(CoreAction.PublishTopology topology);

  /**
   * What only a process can do: scripts, names of hosts, settings changed by an operator, crash.
   */
  void carryOut(CoreAction action);
}
