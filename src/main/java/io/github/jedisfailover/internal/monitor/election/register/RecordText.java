package io.github.jedisfailover.internal.monitor.election.register;

import io.github.jedisfailover.internal.base.replication.CopiesWish;
import io.github.jedisfailover.internal.monitor.core.message.PersistentState;
import io.github.jedisfailover.internal.monitor.wire.NodeLines;
import io.github.jedisfailover.topology.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an {@link ElectionRecord} as lines of text in one word of {@link PackedText}. Readers
 * skip lines that they do not know.
 */
@NullMarked
final class RecordText {
  /**
   * Several groups in one JVM must not keep evicting each other's records. With a {@link
   * SaveProof}, each node has its own word.
   */
  private static final int CACHE_SLOTS = 128;

  private static final String PROOF = "rewritten";

  /** It is short, because Redis 6.2 limits the length of the register. */
  private static final String SAVES_ATTACHED = "kept";

  /**
   * Each node and each heartbeat carries the same record, which changes seldom. The entries are
   * immutable, so threads need no lock.
   */
  private static final @Nullable Encoded[] ENCODED = new Encoded[CACHE_SLOTS];

  private static final @Nullable Encoded[] DECODED = new Encoded[CACHE_SLOTS];

  /**
   * @param proof the digest of a {@link SaveProof}; empty if the word has none
   */
  record Encoded(ElectionRecord record, String proof, String word) {}

  private RecordText() {}

  static String encode(ElectionRecord record) {
    int slot = Math.floorMod(System.identityHashCode(record), CACHE_SLOTS);
    Encoded last = ENCODED[slot];
    if (last == null || last.record() != record) {
      last = new Encoded(record, "", write(record, ""));
      ENCODED[slot] = last;
    }
    return last.word();
  }

  static String encode(ElectionRecord record, String proof) {
    return proof.isEmpty() ? encode(record) : write(record, proof);
  }

  private static String write(ElectionRecord record, String proof) {
    PersistentState.Group g = record.group();
    List<String> lines = new ArrayList<>();
    lines.add("group " + g.name() + " " + record.groupId());
    lines.add("term " + record.term() + " " + record.sequence());
    lines.add("settings " + record.copies() + " " + record.downAfterMillis());
    lines.add("flags " + record.suspect() + " " + record.confirmed());
    lines.add("epochs " + record.currentEpoch() + " " + g.configEpoch() + " " + g.leaderEpoch());
    lines.add(addresses("master", List.of(g.master())));
    lines.add(addresses("members", record.members().current()));
    lines.add(addresses("next", record.members().next()));
    lines.add(addresses("replicas", g.replicas()));
    lines.add(addresses("attached", g.attached()));
    NodeLines.encode(g.master(), g.nodes()).forEach(line -> lines.add("node " + line));
    record
        .promotions()
        .forEach(
            p -> lines.add("promotion " + p.replicationId() + " " + p.former() + " " + p.offset()));
    for (LabelledNode node : record.labels()) {
      lines.add(
          addresses(
              "label " + node.id() + " " + node.saved() + " " + node.address(), node.names()));
    }
    if (record.paused()) {
      lines.add("paused");
    }
    if (record.savesAttached()) {
      lines.add(SAVES_ATTACHED);
    }
    if (!proof.isEmpty()) {
      lines.add(PROOF + " " + proof);
    }
    return PackedText.pack(String.join("\n", lines));
  }

  private static String addresses(String key, Collection<NodeAddress> nodes) {
    return nodes.stream().map(node -> " " + node).collect(Collectors.joining("", key, ""));
  }

  /**
   * @throws IllegalArgumentException if the word is not a record
   */
  static ElectionRecord decode(String word) {
    return decodeWithProof(word).record();
  }

  static Encoded decodeWithProof(String word) {
    int slot = Math.floorMod(word.hashCode(), CACHE_SLOTS);
    Encoded last = DECODED[slot];
    if (last == null || !last.word().equals(word)) {
      Lines lines = new Lines(PackedText.unpack(word));
      List<String> proof = lines.words(PROOF);
      last = new Encoded(read(lines), proof.isEmpty() ? "" : proof.get(0), word);
      DECODED[slot] = last;
    }
    return last;
  }

  private static ElectionRecord read(Lines lines) {
    NodeAddress master = NodeAddress.parse(lines.word("master", 0));
    Members members =
        new Members(Set.copyOf(lines.addresses("members")), Set.copyOf(lines.addresses("next")));
    if (members.current().isEmpty() || members.next().isEmpty()) {
      throw new IllegalArgumentException("it has no members");
    }
    return new ElectionRecord(
        lines.word("group", 1),
        lines.number("term", 0),
        lines.number("term", 1),
        members,
        (int) Math.min(lines.number("settings", 0), CopiesWish.MAX_COPIES),
        lines.number("settings", 1),
        Boolean.parseBoolean(lines.word("flags", 0)),
        Boolean.parseBoolean(lines.word("flags", 1)),
        lines.number("epochs", 0),
        new PersistentState.Group(
            lines.word("group", 0),
            master,
            lines.number("epochs", 1),
            lines.number("epochs", 2),
            lines.addresses("replicas"),
            List.of(),
            Optional.empty(),
            NodeLines.decode(master, lines.all("node")),
            lines.addresses("attached")),
        lines.all("promotion").stream().map(RecordText::promotion).toList(),
        lines.all("label").stream().map(RecordText::label).toList(),
        !lines.all("paused").isEmpty(),
        !lines.all(SAVES_ATTACHED).isEmpty());
  }

  private static LabelledNode label(String line) {
    String[] words = line.split(" ");
    if (words.length < 3 || words[0].isEmpty()) {
      throw new IllegalArgumentException("a label has too few fields");
    }
    return new LabelledNode(
        words[0],
        NodeAddress.parse(words[2]),
        Boolean.parseBoolean(words[1]),
        Stream.of(words).skip(3).map(NodeAddress::parse).toList());
  }

  private static Promotion promotion(String line) {
    String[] words = line.split(" ");
    if (words.length < 3) {
      throw new IllegalArgumentException("a promotion has too few fields");
    }
    return new Promotion(words[0], words[1], number(words[2]));
  }

  /** Lines that each begin with a key. A missing value is an {@link IllegalArgumentException}. */
  static final class Lines {
    private final Map<String, List<String>> values = new HashMap<>();

    Lines(String text) {
      for (String line : text.split("\n")) {
        String[] parts = line.split(" ", 2);
        values
            .computeIfAbsent(parts[0], key -> new ArrayList<>())
            .add(parts.length == 2 ? parts[1] : "");
      }
    }

    List<String> all(String key) {
      return values.getOrDefault(key, List.of());
    }

    List<String> words(String key) {
      return all(key).isEmpty() || all(key).get(0).isEmpty()
          ? List.of()
          : List.of(all(key).get(0).split(" "));
    }

    String word(String key, int index) {
      List<String> words = words(key);
      if (index >= words.size() || words.get(index).isEmpty()) {
        throw new IllegalArgumentException("'" + key + "' is missing");
      }
      return words.get(index);
    }

    long number(String key, int index) {
      return RecordText.number(word(key, index));
    }

    List<NodeAddress> addresses(String key) {
      return words(key).stream().map(NodeAddress::parse).toList();
    }
  }

  /** Parses a counter, and rejects a value that is negative or large enough to overflow later. */
  static long number(String word) {
    long number = Long.parseLong(word);
    if (number < 0 || number > Long.MAX_VALUE / 4) {
      throw new IllegalArgumentException(word + " is out of range");
    }
    return number;
  }
}
