package io.github.jedisfailover.internal.monitor.link;

import io.github.jedisfailover.internal.base.connection.LinkConfig;
import io.github.jedisfailover.internal.base.runtime.DaemonThreads;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import java.util.function.Consumer;

/** Two dedicated connections to one Redis node: commands, and the hello channel. */
public final class NodeLink implements Link {
  private final CommandLink commands;
  private final HelloListener hellos;
  private final LinkAccess.ScriptKills kills;

  private NodeLink(CommandLink commands, HelloListener hellos, LinkAccess.ScriptKills kills) {
    this.kills = kills;
    this.commands = commands;
    this.hellos = hellos;
  }

  /**
   * @param access credentials, TLS settings and names of commands
   */
  public static NodeLink open(
      DaemonThreads threads,
      String myId,
      Target.Redis target,
      LinkAccess access,
      LinkTiming timing,
      Consumer<CoreInput> core) {
    String owner = threads.owner();
    CommandLink commands =
        new CommandLink(
            owner,
            target,
            access.socket(target.address(), LinkConfig.clientName(myId, "cmd"), timing),
            new NodeDialogue(owner, target, access, core),
            access,
            core,
            timing.retryMillis());
    // a reader hears of a dead node at once, a command connection only when it next writes
    Runnable probe = () -> commands.offer(new CoreAction.Ping(target));
    HelloListener hellos =
        new HelloListener(
            owner,
            myId,
            access,
            access.socket(target.address(), LinkConfig.clientName(myId, "pubsub"), timing),
            core,
            timing.retryMillis(),
            probe);
    try {
      threads.startSoon("link-" + target.address() + "-cmd", commands);
      threads.startSoon("link-" + target.address() + "-sub", hellos);
      return new NodeLink(commands, hellos, access.scriptKills(threads, timing, core::accept));
    } catch (OutOfMemoryError e) {
      commands.close();
      hellos.close();
      throw e;
    }
  }

  @Override
  public void offer(CoreAction action) {
    commands.offer(action);
    if (action instanceof CoreAction.KillScript kill) {
      kills.start(kill, kill.target().address());
    }
  }

  @Override
  public void cut() {
    commands.cut();
    hellos.reconnect();
  }

  @Override
  public void close() {
    kills.close();
    commands.close();
    hellos.close();
  }
}
