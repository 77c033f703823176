package io.github.jedisfailover.internal.monitor.election.register;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The value of one node's {@code ignore-warnings} setting. Redis reads that setting only at startup
 * and does not replicate it. The register is one word in it, after the operator's own words.
 *
 * @param operatorWords the rest of the setting, which every write preserves, the node's label and
 *     the history
 * @param runId the process to which the register was written. In any other process the register
 *     comes from an older configuration file, and lacks later commits
 * @param clientId the connection that wrote it
 * @param promised the highest term that a leader or candidate has written
 * @param record {@code null} if there is none, or if it cannot be read
 * @param proof the digest of a {@link SaveProof}; empty if there is none
 */
@NullMarked
public record Register(
    Kind kind,
    String operatorWords,
    String runId,
    long clientId,
    long promised,
    @Nullable ElectionRecord record,
    String proof) {

  public static final String SETTING = "ignore-warnings";

  /**
   * {@code CONFIG REWRITE} of Redis 6 cuts a line of more than 1,024 bytes into pieces, and the
   * server then no longer starts with that file.
   */
  public static final int MAX_LENGTH_BEFORE_7 = 1_000;

  public static final int MAX_LENGTH = 32_000;

  private static final String PREFIX = "jedis-failover:";
  private static final String FORMAT = PREFIX + "1:";
  private static final String NONE = "-";

  /** Earlier releases preserve a label, because it does not begin with {@link #PREFIX}. */
  private static final String LABEL = "jedis-failover-node=";

  /** Earlier releases preserve this word too. */
  private static final String HISTORY = "jedis-failover-history=";

  private static final Pattern NODE_ID = Pattern.compile("\\w{1,32}");

  /** What the setting contains. */
  public enum Kind {
    BLANK,
    READABLE,
    /** It counts as blank, and the leader overwrites it. */
    DAMAGED,
    /** A later version wrote it. It is never overwritten. */
    OTHER_FORMAT
  }

  /** A register without a proof. */
  public Register(
      Kind kind,
      String operatorWords,
      String runId,
      long clientId,
      long promised,
      @Nullable ElectionRecord record) {
    this(kind, operatorWords, runId, clientId, promised, record, "");
  }

  /** Never fails. */
  public static Register parse(String value) {
    Map<Boolean, List<String>> words =
        Stream.of(value.split("\\s+"))
            .filter(word -> !word.isEmpty())
            .collect(Collectors.partitioningBy(word -> word.startsWith(PREFIX)));
    String others = String.join(" ", words.getOrDefault(false, List.of()));
    List<String> own = words.getOrDefault(true, List.of());
    if (own.isEmpty()) {
      return without(Kind.BLANK, others);
    }
    String word = own.get(0);
    int end = word.lastIndexOf(':');
    if (own.size() > 1 || !word.substring(end + 1).equals(checksum(word.substring(0, end)))) {
      return without(Kind.DAMAGED, others);
    }
    if (!word.startsWith(FORMAT)) {
      return without(Kind.OTHER_FORMAT, others);
    }
    String[] fields = word.substring(FORMAT.length()).split(":");
    if (fields.length != 5) {
      return without(Kind.DAMAGED, others);
    }
    try {
      RecordText.Encoded stored =
          NONE.equals(fields[3]) ? null : RecordText.decodeWithProof(fields[3]);
      return new Register(
          Kind.READABLE,
          others,
          fields[0],
          RecordText.number(fields[1]),
          RecordText.number(fields[2]),
          stored == null ? null : stored.record(),
          stored == null ? "" : stored.proof());
    } catch (IllegalArgumentException e) {
      return without(Kind.DAMAGED, others);
    }
  }

  private static Register without(Kind kind, String operatorWords) {
    return new Register(kind, operatorWords, NONE, 0, 0, null);
  }

  /**
   * The node ID in the label; empty without one. The released ways to erase the state leave the
   * label behind, so it counts only beside a record of the same group.
   */
  public String label() {
    if (record == null || !operatorWords.contains(LABEL)) {
      return "";
    }
    String prefix = LABEL + record.groupId() + "/";
    for (String word : operatorWords.split(" ")) {
      if (word.startsWith(prefix) && NODE_ID.matcher(word.substring(prefix.length())).matches()) {
        return word.substring(prefix.length());
      }
    }
    return "";
  }

  /** Replaces any label. An empty node ID removes it, as does a register without a record. */
  public Register withLabel(String nodeId) {
    List<String> words = new ArrayList<>(List.of(operatorWords.split(" ")));
    words.removeIf(word -> word.isEmpty() || word.startsWith(LABEL));
    if (record != null && !nodeId.isEmpty()) {
      words.add(LABEL + record.groupId() + "/" + nodeId);
    }
    return new Register(kind, String.join(" ", words), runId, clientId, promised, record, proof);
  }

  /** The history counts only beside a record of its group, like a label. */
  MasterHistory history(String groupId) {
    MasterHistory found = MasterHistory.NONE;
    if (record != null && record.groupId().equals(groupId)) {
      for (String word : operatorWords.split(" ")) {
        if (word.startsWith(HISTORY)) {
          found = found.merge(HistoryText.decode(word.substring(HISTORY.length()), groupId));
        }
      }
    }
    return found;
  }

  /** Replaces any history with this {@link HistoryText}. An empty text removes it. */
  public Register withHistory(String text) {
    List<String> words = new ArrayList<>(List.of(operatorWords.split(" ")));
    words.removeIf(word -> word.isEmpty() || word.startsWith(HISTORY));
    if (!text.isEmpty()) {
      words.add(HISTORY + text);
    }
    return new Register(kind, String.join(" ", words), runId, clientId, promised, record, proof);
  }

  public Register withProof(SaveProof saved) {
    return new Register(kind, operatorWords, runId, clientId, promised, record, saved.digest());
  }

  /** Whether the leaders have this node save each change of its {@link DecisiveState}. */
  public boolean isMarkedSaved() {
    return record != null
        && record.labelled(label()).filter(LabelledNode::saved).isPresent()
        && RewriteRule.permission(this) != RewriteRule.Permission.FORBIDDEN;
  }

  public boolean hasWord(String word) {
    return List.of(operatorWords.split(" ")).contains(word);
  }

  /** The value to write. */
  public String text() {
    String body =
        FORMAT
            + runId
            + ":"
            + clientId
            + ":"
            + promised
            + ":"
            + (record == null
                ? NONE
                : PackedText.withoutChecksum(RecordText.encode(record, proof)));
    String label = label();
    String words = label.isEmpty() ? operatorWords : withLabel("").operatorWords();
    return (words.isEmpty() ? "" : words + " ")
        + body
        + ":"
        + checksum(body)
        + (record == null || label.isEmpty() ? "" : " " + LABEL + record.groupId() + "/" + label);
  }

  private static String checksum(String text) {
    CRC32 crc = new CRC32();
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(crc.getValue());
  }
}
