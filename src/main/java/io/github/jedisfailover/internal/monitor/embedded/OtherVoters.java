package io.github.jedisfailover.internal.monitor.embedded;

import io.github.jedisfailover.config.MonitorConfig;
import io.github.jedisfailover.internal.base.connection.BriefTalks;
import io.github.jedisfailover.internal.base.connection.Connections;
import io.github.jedisfailover.internal.base.connection.VoterLogin;
import io.github.jedisfailover.internal.base.text.Parsed;
import io.github.jedisfailover.internal.monitor.core.safety.BootRule;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;

/** Asks the other voters for the master of a group, before this monitor watches the group. */
@NullMarked
final class OtherVoters implements AutoCloseable {
  private final List<NodeAddress> voters;
  private final BriefTalks connections;

  OtherVoters(MonitorConfig config, NodeAddress me, String myId) {
    this.voters = config.voters().stream().filter(voter -> !voter.equals(me)).toList();
    this.connections = new BriefTalks(SeedScan.connection(VoterLogin.of(config).build(), myId));
  }

  /** The master that the voters agree on, or else the given decision. */
  BootRule.Decision decide(String masterName, BootRule.Decision ofSeeds) {
    List<NodeAddress> watched = voters.stream().flatMap(v -> ask(v, masterName).stream()).toList();
    return BootRule.fromVoters(watched, voters.size() + 1, ofSeeds);
  }

  private Optional<NodeAddress> ask(NodeAddress voter, String masterName) {
    try {
      return connections.ask(voter, connection -> master(connection, masterName));
    } catch (JedisException e) {
      return Optional.empty(); // The scan asks again, and logs that it has found no master.
    }
  }

  private static Optional<NodeAddress> master(Connection connection, String masterName) {
    connection.sendCommand(Command.SENTINEL, "GET-MASTER-ADDR-BY-NAME", masterName);
    return connection.getOne() instanceof List<?> address && address.size() == 2
        ? Parsed.address(Connections.text(address.get(0)), Connections.text(address.get(1)))
        : Optional.empty();
  }

  @Override
  public void close() {
    connections.close();
  }
}
