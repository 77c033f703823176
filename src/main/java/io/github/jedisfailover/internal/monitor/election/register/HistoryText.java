package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.monitor.election.register.MasterHistory.Change;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Encodes a {@link MasterHistory} as lines of fields in a {@link PackedText}. The first line has
 * the group ID and the base, and each other line one change. Readers ignore further fields.
 */
@NullMarked
public final class HistoryText {
  static final int MAX_LENGTH = 800;

  private static final int MAX_FIELD_LENGTH = 120;
  private static final int FIELDS = 8;

  private HistoryText() {}

  /** Drops the oldest changes until the text fits. It is empty if there is nothing to store. */
  public static String encode(MasterHistory history, String groupId) {
    if (history.equals(MasterHistory.NONE)) {
      return "";
    }
    StringBuilder text = new StringBuilder(line(groupId, history.base()));
    for (Change c : history.changes()) {
      text.append(
          line(
              c.formerEpoch(),
              c.epoch(),
              c.lastEpoch(),
              c.seconds(),
              c.former(),
              c.master(),
              c.cause(),
              c.leader()));
    }
    String word = PackedText.pack(text.toString());
    return word.length() <= MAX_LENGTH ? word : encode(history.withoutOldest(), groupId);
  }

  private static String line(Object... fields) {
    List<String> texts = new ArrayList<>();
    for (Object field : fields) {
      texts.add(plain(field.toString()));
    }
    return String.join("\t", texts) + "\n";
  }

  /** The text must neither end its field nor control an operator's terminal. */
  private static String plain(String text) {
    StringBuilder plain = new StringBuilder();
    text.codePoints()
        .limit(MAX_FIELD_LENGTH)
        .forEach(c -> plain.appendCodePoint(Character.isISOControl(c) ? ' ' : c));
    return plain.toString();
  }

  /** Returns no changes if the text is damaged, or belongs to another group. */
  static MasterHistory decode(String word, String groupId) {
    try {
      boolean intact = word.length() <= MAX_LENGTH && PackedText.hasChecksum(word);
      return intact ? read(word, groupId) : MasterHistory.NONE;
    } catch (IllegalArgumentException e) {
      return MasterHistory.NONE;
    }
  }

  private static MasterHistory read(String word, String groupId) {
    String[] lines = PackedText.unpack(word).split("\n", -1);
    String[] head = fields(lines[0], 2);
    List<Change> changes = new ArrayList<>();
    for (int i = 1; i < lines.length - 1; i++) {
      String[] f = fields(lines[i], FIELDS);
      changes.add(
          new Change(
              RecordText.number(f[0]),
              RecordText.number(f[1]),
              RecordText.number(f[2]),
              Integer.toUnsignedLong(Integer.parseUnsignedInt(f[3])),
              plain(f[4]),
              plain(f[5]),
              plain(f[6]),
              plain(f[7])));
    }
    return head[0].equals(groupId)
        ? new MasterHistory(RecordText.number(head[1]), List.copyOf(changes))
        : MasterHistory.NONE;
  }

  private static String[] fields(String line, int fewest) {
    String[] fields = line.split("\t", -1);
    if (fields.length < fewest) {
      throw new IllegalArgumentException("a field is missing");
    }
    return fields;
  }
}
