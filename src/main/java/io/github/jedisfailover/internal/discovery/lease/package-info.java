/**
 * For how long no other master can have been appointed, by what the voters say of themselves.
 *
 * <p><b>Why</b> the voters are asked how long they have waited for the master, and not only whether
 * they are there: a voter that answers a PING may be about to call the master down. <b>Why</b>
 * connections and threads of its own, a pair for each voter: one that hangs must not cost what the
 * others grant, and who never asks for the lease has none of them.
 */
package io.github.jedisfailover.internal.discovery.lease;
