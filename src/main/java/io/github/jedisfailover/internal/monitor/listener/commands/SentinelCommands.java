package io.github.jedisfailover.internal.monitor.listener.commands;

import io.github.jedisfailover.internal.base.text.Numbers;
import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.internal.base.text.ProtocolText;
import io.github.jedisfailover.internal.monitor.core.message.CoreView;
import io.github.jedisfailover.internal.monitor.core.message.SyncReplicaReport;
import io.github.jedisfailover.internal.monitor.listener.clients.Served;
import io.github.jedisfailover.internal.monitor.listener.commands.ServerContext.Purpose;
import io.github.jedisfailover.internal.monitor.listener.help.SentinelHelp;
import io.github.jedisfailover.internal.monitor.wire.Epochs;
import io.github.jedisfailover.internal.monitor.wire.RecordCodec;
import io.github.jedisfailover.internal.monitor.wire.Reply;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** The subcommands of SENTINEL. */
final class SentinelCommands {

  Map<String, Command> subcommands() {
    Map<String, Command> all = new HashMap<>();
    all.put("masters", new Command(2, SentinelCommands::masters));
    all.put("master", new Command(3, r -> ofMaster(r, master(r))));
    all.put("replicas", new Command(3, r -> listing(r, replicas(r))));
    all.put("slaves", new Command(3, r -> listing(r, replicas(r))));
    all.put("sentinels", new Command(3, r -> listing(r, SentinelCommands::sentinels)));
    all.put(
        "myid",
        new Command(2, r -> r.answer(new Reply.Bulk(r.server().view(Purpose.LISTING).myId()))));
    all.put(
        "epoch", new Command(2, r -> r.answer(new Reply.Int(r.server().view().currentEpoch()))));
    all.put("doubts", new Command(3, SentinelCommands::doubts));
    all.put("copies", new Command(3, r -> ofMaster(r, SentinelCommands::copies)));
    all.put("get-master-addr-by-name", new Command(3, SentinelCommands::address));
    all.put("is-master-down-by-addr", new Command(6, SentinelCommands::isMasterDown));
    all.put("ckquorum", new Command(3, SentinelCommands::quorum));
    all.put("help", new Command(2, r -> r.answer(SentinelHelp.reply(r.arg(0)))));
    all.putAll(OperatorCommands.subcommands());
    return all;
  }

  private static Served quorum(Request request) {
    return ofMaster(request, m -> SentinelReplies.quorum(m, request.server().diskTrouble()));
  }

  private static Served masters(Request request) {
    Optional<String> trouble = request.server().diskTrouble();
    return request.answer(
        new Reply.Array(
            request.server().view().masters().stream()
                .map(m -> SentinelReplies.master(m, trouble))
                .toList()));
  }

  private static Function<CoreView.Master, Reply> replicas(Request request) {
    Function<CoreView.Replica, Reply> reply =
        isObserver(request) || request.client().isCommandLine()
            ? SentinelReplies::replicaForObserver
            : SentinelReplies::replica;
    return master ->
        new Reply.Array(
            master.replicas().stream().filter(CoreView.Replica::announced).map(reply).toList());
  }

  /** The group's record, which other monitors ask for. */
  private static Served doubts(Request request) {
    CoreView view = request.server().view();
    boolean votes = view.canVote() && request.server().diskTrouble().isEmpty();
    return view.master(request.arg(2))
        .map(m -> request.answer(Reply.bulks(RecordCodec.encode(m, votes).toArray(String[]::new))))
        .orElseGet(() -> request.error(ProtocolText.NO_SUCH_MASTER));
  }

  /**
   * How many copies are counted, for which epoch and replication id, host and port of each replica
   * that may have confirmed writes, and the run ids of those that were level with the master.
   */
  private static Reply copies(CoreView.Master master) {
    SyncReplicaReport known = master.copies();
    Stream<String> attached =
        known.attached().stream().flatMap(a -> Stream.of(a.host(), Integer.toString(a.port())));
    return new Reply.Array(
        List.of(
            new Reply.Int(known.copies()),
            new Reply.Int(known.epoch()),
            new Reply.Bulk(known.replicationId()),
            Reply.bulks(attached.toArray(String[]::new)),
            Reply.bulks(known.caughtUp().toArray(String[]::new))));
  }

  private static Reply sentinels(CoreView.Master master) {
    return new Reply.Array(master.peers().stream().map(SentinelReplies::peer).toList());
  }

  private static Served ofMaster(Request request, Function<CoreView.Master, Reply> reply) {
    return request
        .server()
        .view()
        .master(request.arg(2))
        .map(m -> request.answer(reply.apply(m)))
        .orElseGet(() -> request.error(ProtocolText.NO_SUCH_MASTER));
  }

  /** Observers of ours are told which processes to use, beside what a Sentinel says. */
  private static boolean isObserver(Request request) {
    return request.client().isObserver();
  }

  private static Function<CoreView.Master, Reply> master(Request request) {
    Optional<String> trouble = request.server().diskTrouble();
    if (request.client().isCommandLine()) {
      return m -> SentinelReplies.masterForCommandLine(m, trouble);
    }
    return isObserver(request)
        ? m -> SentinelReplies.masterForObserver(m, trouble)
        : m -> SentinelReplies.master(m, trouble);
  }

  /** Waits only at the start, when the error would tell the client that its name is wrong. */
  private static Served listing(Request request, Function<CoreView.Master, Reply> reply) {
    ServerContext server = request.server();
    String name = request.arg(2);
    boolean early = server.expects(name) && server.isStarting() && request.client().mayWait();
    return server
        .view(Purpose.LISTING)
        .master(name)
        .<Served>map(m -> request.answer(reply.apply(m)))
        .orElseGet(
            () ->
                early
                    ? lookup(request, new Reply.Error(ProtocolText.NO_SUCH_MASTER), true)
                    : request.error(ProtocolText.NO_SUCH_MASTER));
  }

  /** Sentinel replies nil only to an unknown name, so clients such as Predis take it as final. */
  private static Served address(Request request) {
    ServerContext server = request.server();
    boolean expected = server.expects(request.arg(2));
    Optional<CoreView.Master> group = server.view(Purpose.ADDRESS).master(request.arg(2));
    Optional<NodeAddress> own =
        group.filter(m -> isObserver(request) || !m.withheld()).map(CoreView.Master::current);
    if (!request.client().mayWait() || group.isEmpty() && !expected) {
      return request.answer(addressReply(own));
    }
    Optional<NodeAddress> master = own.or(server::masterOfPeers);
    return lookup(request, addressReply(master), master.isEmpty());
  }

  private static Reply addressReply(Optional<NodeAddress> master) {
    return master
        .map(a -> Reply.bulks(a.host(), Integer.toString(a.port())))
        .orElseGet(Reply.NullArray::new);
  }

  private static Served lookup(Request request, Reply reply, boolean pending) {
    return new Served.Lookup(
        request.arg(2), new Served.Answer(reply, request.client(), false), pending);
  }

  private static Served isMasterDown(Request request) {
    OptionalLong epoch = Epochs.epoch(request.arg(4));
    if (epoch.isEmpty() || Numbers.parse(request.arg(3)).isEmpty()) {
      return request.error(Request.NOT_AN_INTEGER);
    }
    String candidate = request.arg(5);
    if (!candidate.equals("*") && !Epochs.isId(candidate)) {
      return request.error("ERR the runid must be * or 40 hex digits");
    }
    return Parsed.address(request.arg(2), request.arg(3))
        .<Served>map(a -> new Served.AskCore(a, epoch.getAsLong(), candidate))
        .orElseGet(() -> request.answer(SentinelReplies.vote(false, "*", 0)));
  }
}
