package io.github.jedisfailover.internal.discovery.startup;

import io.github.jedisfailover.internal.base.text.CertificateHint;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The result of a starting client's check of one node or monitor.
 *
 * @param text follows the server's address in a message
 * @param advice a sentence with the next step; empty if there is none
 * @param failure {@code null} if no exception was thrown
 * @param identities the run ID of a node, or the run IDs of the masters that a monitor watches
 */
@NullMarked
record ServerDiagnosis(
    NodeAddress server,
    State state,
    String text,
    String advice,
    @Nullable JedisException failure,
    Set<String> identities) {

  enum State {
    /** The connection failed, or there has been no reply yet. */
    UNREACHABLE,
    /** The credentials or the TLS settings do not fit, and they do not change. */
    REJECTED,
    /** A monitor is listed as a node, or a node as a monitor. */
    WRONG_KIND,
    /** A node that is a master, or a monitor that names the group's master. */
    MASTER,
    /** The server responds, but it is no master or does not name one. */
    OTHER
  }

  ServerDiagnosis(NodeAddress server, State state, String text) {
    this(server, state, text, "", null, Set.of());
  }

  boolean mayNeedCertificate() {
    return state == State.UNREACHABLE && CertificateHint.isIn(text);
  }

  @Override
  public String toString() {
    return server + ": " + text;
  }
}
