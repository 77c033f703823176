/**
 * The Sentinel state machine: {@link io.github.jedisfailover.internal.monitor.core.SentinelCore}
 * takes inputs and the time and returns actions.
 *
 * <p>No I/O, clock, thread, lock, randomness or logging.
 *
 * <p><b>Why</b> pure: a whole group of monitors runs in a simulation from one seed, and each
 * failure replays. The state is confined to the core and changed in place; copying all of it on
 * every step would give the same repeatability at a cost, since nothing outside can see it but
 * through {@code view()}.
 *
 * <p>The state is grouped by lifetime, and each group is replaced as a whole: {@code ServerProcess}
 * for one run of a server, {@code MasterTerm} and {@code NodeProgress} for one master, {@code
 * FailoverAttempt} for one failover. {@code GroupRecord} is stored.
 *
 * <p>Where it departs from Redis' sentinel.c, on purpose:
 *
 * <ul>
 *   <li>It acts on events, not on the next run of a timer; voters take turns so that they do not
 *       all stand at once.
 *   <li>Voters are configured, unless it sits in one quorum with real Sentinels; a hello from
 *       elsewhere changes nothing.
 *   <li>A late tick is our own stall and is taken off everybody's silence; above two seconds it is
 *       TILT. Votes are given in TILT, as Sentinel does: they rest on epochs, not on time.
 *   <li>A fresh master gets one more {@code down-after-milliseconds} of patience.
 *   <li>A returning old master is demoted as soon as a majority confirms that no newer
 *       configuration can exist; without that, after Sentinel's wait.
 *   <li>{@code MasterTable} decides which node is master, and {@code MemberTable} which nodes may
 *       be overwritten. Both depart from Sentinel only where INFO proves that its choice loses
 *       data.
 *   <li>An epoch far above all known ones needs a majority that tells it.
 *   <li>A vote that cannot be stored is not given.
 *   <li>A master whose process has ended, as its replicas confirm, need not be silent for long.
 * </ul>
 *
 * <p>{@link io.github.jedisfailover.internal.monitor.core.settings.Departures} switches them off
 * one by one.
 */
package io.github.jedisfailover.internal.monitor.core;
