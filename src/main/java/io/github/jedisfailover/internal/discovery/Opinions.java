package io.github.jedisfailover.internal.discovery;

import io.github.jedisfailover.internal.base.text.Problem.Kind;
import io.github.jedisfailover.internal.base.text.ReadinessFields;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * What the voters and nodes said last, for people and figures; no decision reads it.
 *
 * @param by how the master is found, in words
 * @param quorum how many voters must find the master down; 0 if it is not known
 * @param voters all of them; empty without monitors
 * @param dissents who says another thing than the snapshot
 * @param outlook of the next failover
 * @param dangers of a failover that would go wrong though everybody answers; a sentence each
 * @param electedByNodes whether failovers are automatic although there are no voters
 */
public record Opinions(
    String by,
    int quorum,
    List<Voter> voters,
    List<Dissent> dissents,
    Outlook outlook,
    List<String> dangers,
    boolean electedByNodes) {

  private static final String SINGLE_SERVER = "a single server, without failover";

  public Opinions {
    voters = List.copyOf(voters);
    dissents = List.copyOf(dissents);
    dangers = List.copyOf(dangers);
  }

  /** Of a source without node election. */
  public Opinions(
      String by,
      int quorum,
      List<Voter> voters,
      List<Dissent> dissents,
      Outlook outlook,
      List<String> dangers) {
    this(by, quorum, voters, dissents, outlook, dangers, false);
  }

  /** Where no voter is in another one's way. */
  public Opinions(
      String by, int quorum, List<Voter> voters, List<Dissent> dissents, Outlook outlook) {
    this(by, quorum, voters, dissents, outlook, List.of());
  }

  /**
   * Describes node election with one address.
   *
   * @param problem why the client refuses the server or warns about it; empty if it does neither
   */
  public static Opinions ofSingleServer(String problem) {
    List<String> obstacles = problem.isEmpty() ? List.of() : List.of(problem);
    return new Opinions(SINGLE_SERVER, 0, List.of(), List.of(), new Outlook(obstacles, List.of()));
  }

  /** Whether the client is configured for one server, so that no replica or monitor is missing. */
  public boolean isSingleServer() {
    return SINGLE_SERVER.equals(by);
  }

  static Opinions none(String by) {
    return new Opinions(by, 0, List.of(), List.of(), Outlook.GOOD);
  }

  /** What is known of any source, also one of the application's own. */
  public static Opinions of(Object source) {
    return source instanceof BuiltInSource ours ? ours.opinions() : none("a custom TopologySource");
  }

  /**
   * What would go wrong in the next failover; two sentences each without the last full stop.
   *
   * @param obstacles what prevents it
   * @param limits what it can do without
   */
  public record Outlook(List<String> obstacles, List<String> limits) {
    public static final Outlook GOOD = new Outlook(List.of(), List.of());

    public Outlook {
      obstacles = List.copyOf(obstacles);
      limits = List.copyOf(limits);
    }

    /** What prevents a failover, without the advice; empty if nothing is known to prevent one. */
    public String firstObstacle() {
      return obstacles.isEmpty() ? "" : ReadinessFields.parse(obstacles.get(0)).text();
    }

    /** Adds a remark for each of these other masters that no remark reports yet. */
    public Outlook withSecondMasters(List<NodeAddress> others, NodeAddress master) {
      List<String> all = new ArrayList<>(limits);
      for (NodeAddress node : others) {
        if (limits.stream()
            .noneMatch(r -> ReadinessFields.parse(r).node().equals(node.toString()))) {
          all.add(
              "%s, and writes to it are lost when it is demoted. If its data may be deleted, run REPLICAOF %s %d on it"
                  .formatted(Kind.SECOND_MASTER.about(node), master.host(), master.port()));
        }
      }
      return new Outlook(obstacles, all);
    }
  }

  /**
   * One voter.
   *
   * @param self whether it is this one
   * @param answers whether it answered when it was asked last; {@code true} if it never was
   * @param votes whether it would give a vote now, as far as is known
   * @param says for people
   * @param names the master that it named last, {@code null} if it never did
   */
  public record Voter(
      NodeAddress address, boolean self, boolean answers, boolean votes, String says, Claim names) {
    public Voter(NodeAddress address, boolean self, boolean answers, boolean votes, String says) {
      this(address, self, answers, votes, says, null);
    }
  }

  /**
   * @param epoch of the election that made it the master
   */
  public record Claim(NodeAddress master, long epoch) {}

  /**
   * @param who a node or voter
   * @param says for people
   */
  public record Dissent(String who, String says) {}
}
