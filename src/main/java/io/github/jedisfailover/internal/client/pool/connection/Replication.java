package io.github.jedisfailover.internal.client.pool.connection;

import io.github.jedisfailover.internal.base.text.NodeInfo;

/** Reads the section of INFO that tells what a replica has. */
final class Replication {
  private Replication() {}

  /**
   * Whether a replica has the data of its group: its link is up, or was; then it has what it copied
   * until it lost its master. One that was started anew has nothing, or something old, until its
   * first synchronisation is over.
   *
   * @param hadCopy whether this process is known to have had the data: if it is a master now, it
   *     was promoted
   */
  static boolean hasCopy(String text, boolean hadCopy) {
    NodeInfo info = NodeInfo.parse(text);
    if (info.master()) {
      return hadCopy;
    }
    boolean neverLinked = !info.linkUp() && info.linkDownSeconds().orElse(0) == -1;
    return !info.syncing().orElse(false) && !neverLinked;
  }
}
