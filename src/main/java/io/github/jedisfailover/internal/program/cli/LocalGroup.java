package io.github.jedisfailover.internal.program.cli;

import io.github.jedisfailover.internal.base.text.IpText;
import io.github.jedisfailover.internal.program.doctor.Facts;
import io.github.jedisfailover.internal.program.doctor.Finding;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Tells a developer that the findings about a group on loopback addresses need no action yet. */
@NullMarked
final class LocalGroup {
  private LocalGroup() {}

  /** Returns an empty text for any other group, and if nothing was found. */
  static String remark(Facts facts, List<Finding> findings) {
    boolean local =
        facts.heard()
            && !facts.nodes().isEmpty()
            && facts.nodes().stream().allMatch(node -> IpText.isLoopback(node.address().host()));
    return local && !findings.isEmpty()
        ? "All nodes have loopback addresses. If this is a development setup, the findings concern production."
        : "";
  }
}
