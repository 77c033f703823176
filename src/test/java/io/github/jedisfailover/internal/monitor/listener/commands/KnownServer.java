package io.github.jedisfailover.internal.monitor.listener.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.GroupRecord;
import io.github.jedisfailover.internal.monitor.core.message.Readiness;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.core.settings.GlobalSettings;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.settings.Periods;
import io.github.jedisfailover.internal.monitor.listener.clients.AccessControl;
import io.github.jedisfailover.internal.monitor.listener.clients.ClientDirectory;
import io.github.jedisfailover.internal.monitor.listener.clients.ClientState;
import io.github.jedisfailover.internal.monitor.listener.clients.Served;
import io.github.jedisfailover.internal.monitor.listener.clients.ServerFacts;
import io.github.jedisfailover.topology.MasterProcess;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A monitor of one group with two replicas, one of them hidden, and another voter. */
final class KnownServer implements ServerContext {
  static final String ID = "f71a0ce6dcdb19edc3669b52448d0035ecfadd39";
  static final NodeAddress MASTER = new NodeAddress("127.0.0.1", 7000);

  final KnownUsers access = new KnownUsers();
  final KnownClients clients = new KnownClients();
  int quorum = 2;
  boolean peerDown;
  Readiness readiness = Readiness.FULL;
  MasterProcess process = MasterProcess.ANY;
  private final CommandTable table = new CommandTable();

  private static CoreView.Instance instance(String name, int port, String flags, long sDown) {
    NodeAddress address = new NodeAddress("127.0.0.1", port);
    return new CoreView.Instance(name, address, "run", flags, 0, 0, 10, 10, sDown, -1, 1000);
  }

  @Override
  public CoreView view() {
    CoreView.RedisPart redis = new CoreView.RedisPart(5, "master", 100, "");
    CoreView.Replica replica =
        new CoreView.Replica(
            instance("127.0.0.1:7001", 7001, "slave", -1),
            new CoreView.RedisPart(5, "slave", 100, "text"),
            0,
            true,
            MASTER,
            100,
            42,
            true,
            true,
            "no");
    CoreView.Replica hidden =
        new CoreView.Replica(
            instance("127.0.0.1:7002", 7002, "slave", -1),
            redis,
            0,
            true,
            MASTER,
            100,
            42,
            false,
            false,
            "no");
    CoreView.Peer peer =
        new CoreView.Peer(
            instance(ID, 26380, "sentinel", peerDown ? 5 : -1), 3, null, 0, 1, null, 0, true);
    CoreView.Master master =
        new CoreView.Master(
            instance("mymaster", 7000, "master", -1),
            new NodeAddress("127.0.0.1", 7001),
            process,
            true,
            new GroupRecord("chosen", "id", true, Map.of()),
            null,
            redis,
            7,
            new MasterSettings("mymaster", quorum),
            List.of(replica, hidden),
            List.of(peer),
            readiness,
            List.of(),
            SyncReplicaReport.NONE,
            "",
            false,
            false,
            Set.of());
    return new CoreView(
        ID, 7, false, 0, true, List.of(master), GlobalSettings.DEFAULT, Periods.DEFAULT, 0);
  }

  @Override
  public ClientDirectory clients() {
    return clients;
  }

  @Override
  public AccessControl access() {
    return access;
  }

  @Override
  public boolean isExecutable(String path) {
    return path.equals("/ok");
  }

  @Override
  public ServerFacts facts() {
    return new ServerFacts(
        "r".repeat(40), 1, 26379, "os", "x", "", 9, 90_000, 1, 256, 2, 3, 0, 0, 0, 0.5);
  }

  Served serve(ClientState client, String line) {
    return table.serve(List.of(line.split(" ")), client, this);
  }

  String reply(String line) {
    return text(answer(serve(ClientState.fresh(9, true), line)));
  }

  static Served.Answer answer(Served served) {
    return served instanceof Served.Lookup lookup ? lookup.answer() : (Served.Answer) served;
  }

  static String text(Served.Answer answer) {
    return new String(answer.reply().encode(answer.after().resp3()), ISO_8859_1)
        .replace("\r\n", "|");
  }
}
