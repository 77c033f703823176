package io.github.jedisfailover.samples.guestbook;

import java.util.List;

/**
 * Everything that the page shows, as it was at one moment.
 *
 * @param at wall-clock time in milliseconds
 * @param status of the client: {@code UP}, {@code DEGRADED} or {@code DOWN}
 * @param reasons why it is not {@code UP}
 * @param waiting calls that have waited for their answer for a while
 * @param errors calls that threw, since the start
 * @param kept what became of acknowledged writes
 * @param nodes always in the same order
 * @param monitors always in the same order
 * @param rates of the last minute, the oldest first
 * @param story the oldest line first
 * @param entries of the guestbook, the newest first
 */
record Picture(
    long at,
    String status,
    List<String> reasons,
    long waiting,
    long errors,
    Kept kept,
    List<Node> nodes,
    List<Monitor> monitors,
    List<Rates> rates,
    List<Story.Moment> story,
    List<Entry> entries) {

  /**
   * One Redis.
   *
   * @param port by which the page calls it
   * @param role {@code master} or {@code replica}, as the client sees it
   * @param process {@code running}, {@code killed} or {@code frozen}
   * @param copies whether it is a replica that copies the master
   * @param lag bytes that it does not have yet; -1 if that is not known
   * @param reads served per second
   * @param writes served per second
   */
  record Node(
      int port, String role, String process, boolean copies, long lag, long reads, long writes) {}

  /**
   * The writes of the {@link Ledger}.
   *
   * @param durable whether they wait for a replica
   * @param acknowledged since the start
   * @param lost those of them that the master lacks
   */
  record Kept(boolean durable, long acknowledged, long lost) {}

  /**
   * One monitor.
   *
   * @param name the port where it listens, or {@code client} with node election
   * @param opinion in words
   * @param content whether it sees a master that answers
   */
  record Monitor(String name, String opinion, boolean content) {}

  /**
   * Calls per second of all nodes.
   *
   * @param reads served
   * @param writes served
   * @param errors calls that threw
   */
  record Rates(long reads, long writes, long errors) {}
}
