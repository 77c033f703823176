/**
 * Node election: the monitors agree through the Redis nodes, so they need no address and no disk.
 * The package is pure. {@link io.github.jedisfailover.internal.monitor.election.Participant} is its
 * only entry point. It combines the packages {@code leader} and {@code follower}, which do not use
 * each other and share a {@code Context}.
 *
 * <p>The protocol is single-register Paxos. Each node holds a {@code Register} in a configuration
 * setting. Redis has no compare-and-set for it, so a new leader closes its predecessor's connection
 * where a Paxos acceptor would compare ballots. The same step fences the predecessor's commands, as
 * the documentation of {@code leader} explains.
 *
 * <ol>
 *   <li>A {@code Follower} receives the leader's {@code Heartbeat}. Without one, it runs a {@code
 *       Survey} of the nodes. This timing does not matter for safety.
 *   <li>A {@code Candidate} takes each node with a {@code Seizure}, reads the newest record that a
 *       majority proves ({@code Registers}), and writes its term to a majority as a promise.
 *   <li>The {@code Leader} commits the record in its term, and runs the same core as a voter. A
 *       commit on a majority takes the place of the voter's disk, and precedes the core's actions
 *       ({@code Commits}).
 *   <li>{@code LeaderLinks} lets a node join only after a commit on the others, and {@code
 *       MembershipRule} changes the members in two commits.
 *   <li>{@code AcknowledgerRule} derives from the record which replicas must have a write. Clients
 *       of 0.10.0 read a lease from the registers instead, which the leader awaits.
 * </ol>
 *
 * <p>Scripts can block so many nodes that no leader is elected. {@code LeaderlessKills} ends them.
 *
 * <p>A restart empties a register or restores an older one, which the run ID reveals. Without a
 * majority of valid registers, a {@code SavedMajority} may elect, which assumes that its files have
 * every decisive commit. Otherwise all members together recover from the newest record that is
 * left. In both cases the core judges the restarted nodes by their data.
 */
package io.github.jedisfailover.internal.monitor.election;
