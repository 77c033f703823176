package io.github.jedisfailover.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Draws the steps of one thread in one phase.
 *
 * <p>Each program uses a random subset of the verbs and of the kinds of steps (swarm testing). A
 * uniform mix would hardly ever produce a thread that sends nothing but large pipelines beside
 * threads that send nothing but small writes.
 */
final class Program {
  /** Once this many bytes are left in retired lists, pipelines stay small to bound the memory. */
  private static final int BYTE_BUDGET = 40 << 20;

  private static final int SLOW_BUDGET = 2;
  private static final int KEYS_PER_FAMILY = 2;

  private enum Kind {
    SINGLE,
    SINGLE_ADD,
    SMALL_PIPELINE,
    LARGE_PIPELINE,
    TRANSACTION,
    SUBSCRIPTION
  }

  private final Draw draw;
  private final Substitutes substitutes;
  private final int phase;
  private final int thread;
  private final List<Kind> kinds = new ArrayList<>();
  private final List<Verb> verbs = new ArrayList<>();
  private final int thinkPercent;
  private int steps;
  private int tokens;
  private int generation;
  private long bytesLeft = BYTE_BUDGET;
  private int bytesInLatestList;
  private int slowLeft = SLOW_BUDGET;
  private Optional<Command> cleanUp = Optional.empty();

  Program(Draw draw, Substitutes substitutes, Phase phase, int thread, boolean maySubscribe) {
    this.draw = draw;
    this.substitutes = substitutes;
    this.phase = phase.number();
    this.thread = thread;
    Kind preferred =
        switch (phase.load()) {
          case MIXED -> draw.oneOf(Kind.values());
          case SMALL_WRITES -> Kind.SINGLE_ADD;
          case BULK_BESIDE_SMALL_WRITES -> thread % 3 == 0 ? Kind.LARGE_PIPELINE : Kind.SINGLE_ADD;
        };
    boolean isMixed = phase.load() == Phase.Load.MIXED;
    kinds.addAll(Collections.nCopies(isMixed ? 12 : 100, preferred));
    boolean isSpecialist = draw.percent(isMixed ? 20 : 60);
    for (Kind kind : Kind.values()) {
      kinds.addAll(Collections.nCopies(isSpecialist ? 0 : draw.oneOf(0, 1, 6), kind));
    }
    if (!maySubscribe) {
      Collections.replaceAll(kinds, Kind.SUBSCRIPTION, Kind.SINGLE);
    }
    verbs.addAll(List.of(Verb.RPUSH, Verb.INCRBY));
    int share = draw.oneOf(15, 50, 100);
    Verb.basic().filter(v -> draw.percent(share)).forEach(verbs::add);
    if (draw.percent(40)) {
      verbs.addAll(Collections.nCopies(verbs.size() / 3, Verb.PUBLISH));
    }
    thinkPercent = draw.oneOf(0, 0, 20);
  }

  /**
   * Makes later steps use new keys. A write with an unknown outcome can take effect at any later
   * time, so no exact statement about its key would be possible after further writes.
   */
  void retireKeys() {
    generation++;
    bytesLeft -= cleanUp.isPresent() ? bytesInLatestList : 0;
    cleanUp = Optional.empty();
  }

  Step next() {
    if (cleanUp.isPresent()) {
      Command delete = cleanUp.get();
      cleanUp = Optional.empty();
      return new Step(steps++, Step.Form.SINGLE, List.of(delete), 0, true);
    }
    return switch (draw.from(kinds)) {
      case SINGLE -> single(verb(v -> true), draw.magnitude(1, 40_000));
      case SINGLE_ADD -> single(draw.oneOf(Verb.INCRBY, Verb.RPUSH, Verb.SHARED_INCR), 1);
      case SMALL_PIPELINE -> step(Step.Form.PIPELINE, batch(draw.magnitude(1, 30), 2000));
      case LARGE_PIPELINE ->
          step(Step.Form.PIPELINE, bytesLeft > 0 ? largeBatch() : batch(20, 600));
      case TRANSACTION ->
          step(
              draw.oneOf(
                  Step.Form.TRANSACTION,
                  Step.Form.WATCHED_TRANSACTION,
                  Step.Form.DISCARDED_TRANSACTION,
                  Step.Form.TRANSACTION_FUNCTION),
              batch(draw.magnitude(1, 20), 10_000));
      case SUBSCRIPTION ->
          step(
              Step.Form.SUBSCRIPTION,
              Stream.generate(this::message).limit(draw.between(1, 3)).toList());
    };
  }

  private Step single(Verb verb, int size) {
    return step(Step.Form.SINGLE, List.of(command(substitutes.of(verb), size)));
  }

  private Step step(Step.Form form, List<Command> commands) {
    int thinkMillis = draw.percent(thinkPercent) ? draw.magnitude(1, 100) : 0;
    return new Step(steps++, form, commands, thinkMillis, draw.percent(75));
  }

  private List<Command> batch(int count, int largestValue) {
    List<Command> commands = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      commands.add(command(verb(v -> !v.blocks()), draw.magnitude(1, largestValue)));
    }
    return commands;
  }

  /** Draws 8 KB to 9 MB of pushes to one list, which may be mixed with other commands. */
  private List<Command> largeBatch() {
    int bytes =
        draw.percent(50) ? draw.magnitude(8 << 10, 1 << 20) : draw.magnitude(1 << 20, 9 << 20);
    int count = draw.magnitude(2, 1500);
    int otherPercent = draw.oneOf(0, 0, 30);
    String list = key(Family.LIST);
    List<Command> commands = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      commands.add(new Command(Verb.RPUSH, Family.LIST, list, token(), bytes / count));
      if (draw.percent(otherPercent)) {
        commands.addAll(batch(1, 100));
      }
    }
    bytesInLatestList = bytes;
    cleanUp = Optional.of(new Command(Verb.DEL, Family.LIST, list, token(), 1));
    return commands;
  }

  private Verb verb(Predicate<Verb> allowed) {
    Verb verb = draw.from(verbs);
    while (!allowed.test(verb) || verb.isSlow() && slowLeft == 0) {
      verb = draw.from(verbs);
    }
    slowLeft -= verb.isSlow() ? 1 : 0;
    return verb;
  }

  private Command command(Verb verb, int size) {
    Family family = draw.from(verb.families());
    boolean usesSize = verb.carriesValue() || family == Family.SCRATCH;
    return new Command(verb, family, key(family), token(), usesSize ? size : 1);
  }

  private Command message() {
    String token = token();
    return new Command(Verb.PUBLISH, Family.NONE, "channel:" + token, token, 1);
  }

  private String key(Family family) {
    String name = family.keyPrefix(phase);
    return family.isShared()
        ? name
        : name + ":t" + thread + ":g" + generation + ":" + draw.between(1, KEYS_PER_FAMILY);
  }

  private String token() {
    return "p" + phase + "t" + thread + "c" + tokens++;
  }
}
