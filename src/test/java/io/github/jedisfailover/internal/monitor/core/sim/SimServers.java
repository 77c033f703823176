package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.CoreInput;
import io.github.jedisfailover.internal.monitor.core.message.InfoReport;
import io.github.jedisfailover.internal.monitor.core.message.Target;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The Redis nodes' side: what they do when a command of a monitor arrives. */
final class SimServers {
  private static final long KILL_TIMEOUT_MILLIS = 15_000;

  private final SimWorld w;

  SimServers(SimWorld world) {
    this.w = world;
  }

  void command(SimMonitor m, int life, CoreAction action) {
    Target.Redis target;
    if (action instanceof CoreAction.Ping a) {
      target = (Target.Redis) a.target();
      w.input(m, life, new CoreInput.PingSent(target));
    } else if (action instanceof CoreAction.AskInfo a) {
      target = (Target.Redis) a.target();
    } else if (action instanceof CoreAction.SayHello a) {
      target = (Target.Redis) a.target();
      w.invariants.told(a.hello());
    } else if (action instanceof CoreAction.MakeMaster a) {
      target = a.target();
      w.audit.promotionSent(w.nodes.get(target.address()));
      if (!target.address().equals(m.master()) || m.epochOfTry > m.masterEpoch()) { // else settled
        w.invariants.promoted(m.index, m.id, SimWorld.GROUP, m.epochOfTry);
      }
    } else if (action instanceof CoreAction.MakeReplicaOf a) {
      target = a.target();
    } else if (action instanceof CoreAction.Follow a) {
      target = a.target();
    } else if (action instanceof CoreAction.Detach a) {
      target = a.target();
    } else if (action instanceof CoreAction.AskSavePoints a) {
      target = a.target();

    } else if (action instanceof CoreAction.AskUpstream a) {
      target = a.target();
    } else if (action instanceof CoreAction.PauseWrites a) {
      target = a.target();
    } else if (action instanceof CoreAction.ResumeWrites a) {
      target = a.target();
    } else if (action instanceof CoreAction.StepDown a) {
      target = a.target();
    } else if (action instanceof CoreAction.KillScript a) {
      target = a.target();
      // The connection of a kill reports its failure, which a lost message stands for.
      w.at(KILL_TIMEOUT_MILLIS, () -> w.input(m, life, new CoreInput.KillAnswered(a.target(), "")));
    } else {
      return;
    }
    NodeAddress addressee = w.nodes.get(target.address()).name;
    w.send(
        m.address,
        target.address(),
        () -> {
          if (w.nodes.get(target.address()).name.equals(addressee)) {
            arrive(m, life, target, action);
          }
        });
  }

  private void arrive(SimMonitor m, int life, Target.Redis target, CoreAction action) {
    SimRedis node = w.nodes.get(target.address());
    if (!node.alive) {
      return;
    }
    if (node.frozen(w.now)) {
      w.at(node.frozenUntil - w.now, () -> arrive(m, life, target, action));
      return;
    }
    if (action instanceof CoreAction.KillScript kill) {
      reply(node, m, life, new CoreInput.KillAnswered(target, kill(node, kill)));
    } else if (node.script != null) {
      if (action instanceof CoreAction.Ping) {
        reply(node, m, life, new CoreInput.Pong(target, node.script.busyReply()));
      }
    } else if (action instanceof CoreAction.Ping) {
      reply(node, m, life, new CoreInput.Pong(target, node.loading(w.now) ? "LOADING" : "PONG"));
    } else if (action instanceof CoreAction.AskInfo question) {
      InfoReport info = node.info(replicasOf(node), w.now);
      reply(node, m, life, new CoreInput.InfoRead(target, info, question.number()));
    } else if (action instanceof CoreAction.AskSavePoints) {
      boolean configured = node.disk.kind == SimDisk.Kind.RDB;
      reply(node, m, life, new CoreInput.SavePointsRead(target, configured));
    } else if (action instanceof CoreAction.AskUpstream && node.copying.up) {
      reply(node, m, life, new CoreInput.UpstreamRead(target, node.masterAddress));
    } else if (!node.loading(w.now)) {
      obey(node, m, life, target, action);
    }
  }

  private String kill(SimRedis node, CoreAction.KillScript kill) {
    String reply =
        node.script == null ? SimScript.NOT_BUSY : node.script.replyToKill(kill.function());
    if (reply.equals(SimScript.OK)) {
      node.script = null;
      w.killedScripts++;
    }
    return reply;
  }

  private void obey(SimRedis node, SimMonitor m, int life, Target.Redis target, CoreAction action) {
    if (action instanceof CoreAction.Detach) {
      follow(node, m, Goals.NOBODY);
      InfoReport info = node.info(replicasOf(node), w.now);
      answerInOrder(node, m, life, target, new CoreInput.Detached(target, info));
      return;
    }
    if (changesRole(node, m, action)) {
      tellNewRole(node, m, life, target);
    } else if (action instanceof CoreAction.SayHello a) {
      reply(node, m, life, new CoreInput.HelloSaid(target));
      publish(node, a);

    } else if (action instanceof CoreAction.PauseWrites a) {
      node.pausedUntil = w.now + a.millis();
      answerInOrder(node, m, life, target, new CoreInput.WritesPaused(target, ""));
    } else if (action instanceof CoreAction.ResumeWrites) {
      node.pausedUntil = 0;
    }
  }

  private boolean changesRole(SimRedis node, SimMonitor m, CoreAction action) {
    if (action instanceof CoreAction.MakeMaster) {
      w.tell("%s makes %s the master: %s", m, node, node.data);

      w.names.checkNotForeign(m, node, "promoted");
      w.audit.promoting(node, m);
      if (w.copies != null) {
        w.copies.promoting(node);
      }
      node.lead(SimRedis.Order.MONITOR, w.now);
      node.rewrite();
    } else if (action instanceof CoreAction.MakeReplicaOf a) {
      follow(node, m, a.master());
      node.rewrite();
    } else if (action instanceof CoreAction.Follow a) {
      follow(node, m, a.master());
    } else if (action instanceof CoreAction.StepDown a) {
      w.handovers++;
      if (w.copies == null) { // With copies, the node is detached, and SimCopies checks the writes.
        w.lostInHandover += node.data.writes - node.data.in(w.nodes.get(a.master()).data);
      }
      follow(node, m, a.master());
      node.pausedUntil = 0;
    } else {
      return false;
    }
    return true;
  }

  private void follow(SimRedis node, SimMonitor m, NodeAddress master) {
    w.tell("%s tells %s, %s, to copy %s", m, node, node.data, master);
    w.names.checkNotForeign(m, node, "overwritten");
    node.follow(master, SimRedis.Order.MONITOR, w.now);
  }

  /** One connection: what is read after an answer does not overtake it, nor does its end. */
  private void answerInOrder(
      SimRedis node, SimMonitor m, int life, Target.Redis target, CoreInput first) {
    InfoReport info = node.info(replicasOf(node), w.now);
    int process = node.process();
    w.send(
        node.address,
        m.address,
        () -> {
          boolean stands = m.links.getOrDefault(target, false) && m.farEnds.get(target) == process;
          if (node.process() == process && node.alive || stands) {
            w.input(m, life, first);
            w.input(m, life, new CoreInput.InfoRead(target, info));
          }
        });
  }

  private List<NodeAddress> replicasOf(SimRedis node) {
    List<NodeAddress> replicas = new ArrayList<>();
    for (NodeAddress a : w.nodeOrder) {
      if (w.nodes.get(a).alive && node.address.equals(w.nodes.get(a).masterAddress)) {
        replicas.add(a);
      }
    }
    return replicas;
  }

  /** INFO of all nodes that answer this monitor. */
  Map<NodeAddress, InfoReport> infos(SimMonitor m) {
    Map<NodeAddress, InfoReport> answers = new HashMap<>();
    for (NodeAddress a : m.seeds.seeds()) {
      SimRedis node = w.nodes.get(a);
      if (node.alive && !node.frozen(w.now) && node.script == null && w.connected(m.address, a)) {
        answers.put(a, node.info(replicasOf(node), w.now));
      }
    }
    return answers;
  }

  private void tellNewRole(SimRedis node, SimMonitor m, int life, Target.Redis target) {
    if (w.ordersCross) {
      w.at(w.slowest, () -> arrive(m, life, target, new CoreAction.AskInfo(target)));
    } else {
      replyInfo(node, m, life, target);
    }
  }

  private void replyInfo(SimRedis node, SimMonitor m, int life, Target.Redis target) {
    InfoReport info = node.info(replicasOf(node), w.now);
    reply(node, m, life, new CoreInput.InfoRead(target, info));
  }

  private void reply(SimRedis node, SimMonitor m, int life, CoreInput input) {
    w.send(node.address, m.address, () -> w.input(m, life, input));
  }

  private void publish(SimRedis node, CoreAction.SayHello a) {
    if (w.now < node.pausedUntil) { // CLIENT PAUSE WRITE also postpones PUBLISH.
      w.at(5, () -> publish(node, a));
      return;
    }
    if (node.master()) {
      node.data.stream(1);
    }
    Set<NodeAddress> through = new HashSet<>();
    through.add(node.address);
    for (NodeAddress n : w.nodeOrder) {
      if (node.address.equals(w.nodes.get(n).masterAddress) && w.nodes.get(n).copying.up) {
        through.add(n);
      }
    }
    for (NodeAddress n : w.nodeOrder) {
      if (!through.contains(n)) {
        continue;
      }
      Target.Redis link = new Target.Redis(SimWorld.GROUP, n);
      for (SimMonitor to : w.monitors) {
        if (to.alive && Boolean.TRUE.equals(to.links.get(link))) {
          int toLife = to.life;
          w.send(
              n, to.address, () -> w.input(to, toLife, new CoreInput.HelloHeard(a.hello(), false)));
        }
      }
    }
  }

  void replicate() {
    for (NodeAddress a : w.nodeOrder) {
      SimRedis node = w.nodes.get(a);
      if (!node.alive || node.frozen(w.now) || node.loading(w.now) || node.script != null) {
        continue;
      }
      if (!node.master()) {
        copy(node);
      } else if (!w.histories) {
        int written = w.random.nextInt(10);
        boolean used = w.monitors.stream().anyMatch(m -> a.equals(m.master()) && m.admits(node));
        for (int i = 0; i < written && used && w.now >= node.pausedUntil; i++) {
          node.data.write(0);
        }
      } else {
        node.expireKeys(w.now);
      }
    }
    if (w.histories) {
      w.names.look();
      w.clients.write();
      w.audit.look();
    }
    if (w.copies != null) {
      w.copies.look();
    }
    w.at(50, this::replicate);
  }

  private void copy(SimRedis node) {
    SimRedis master = w.names.masterOf(node);
    boolean reach =
        master != null
            && master.alive
            && !master.frozen(w.now)
            && master.script == null
            && w.connected(node.address, master.address);
    if (node.copying.step(reach ? master : null, w.now)) {
      DataSet before = node.data.copy();

      boolean restarted = master.master() && master.order == SimRedis.Order.ITS_FILE;
      node.takeCopy(
          master, !restarted || w.monitors.stream().anyMatch(m -> w.takingWritesOf(m) == master));
      w.tell("%s has copied %s: from %s to %s", node, master, before, node.data);
    }
  }
}
