/** What the leader and the follower of one participant share, and what outlasts a term. */
package io.github.jedisfailover.internal.monitor.election.context;
