/**
 * Wins an election and leads for one term. Only this package changes registers and roles on the
 * nodes.
 *
 * <p>A term counts leaders, a sequence counts one leader's commits, and an epoch counts failover
 * attempts. A command passes from {@code CoreLinks} through {@code LeaderLinks} to the node's
 * {@code LeaderLink}, whose {@code Seizure} owns the {@code NodeChannel}.
 *
 * <h2>Why a deposed leader cannot replace the master</h2>
 *
 * <p>A leader may not know that it was deposed, for example after a long garbage collection. Three
 * rules stop it, and none depends on a clock.
 *
 * <ol>
 *   <li><b>Its connections are closed.</b> A leader writes the register and sends the core's
 *       commands over one connection per node, a {@code Seizure}. Its successor closes that
 *       connection on a majority before it reads the registers, and on any other node before it
 *       uses that node.
 *   <li><b>It cannot commit.</b> A failover begins with a new epoch in the record, and {@code
 *       Commits} withholds the core's actions until a majority has stored that change. The
 *       connections that remain are no majority.
 *   <li><b>Reconnecting does not help.</b> {@code LeaderLinks} resigns if a node knows a later
 *       term, and uses a new connection only after a commit over the old ones. {@code CoreLinks}
 *       never moves a command to a new connection.
 * </ol>
 *
 * <p>A command that needs no further commit can still reach a node that the successor has not
 * seized, such as the promotion of a failover that began before the takeover. That node does not
 * become the group's master, because the leader must commit a new master before {@code Announcer}
 * publishes it or a lease is granted for it.
 */
package io.github.jedisfailover.internal.monitor.election.leader;
