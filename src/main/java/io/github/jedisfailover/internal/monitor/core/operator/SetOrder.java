package io.github.jedisfailover.internal.monitor.core.operator;

import io.github.jedisfailover.internal.base.text.Numbers;
import io.github.jedisfailover.internal.monitor.core.message.CoreAction;
import io.github.jedisfailover.internal.monitor.core.message.Order;
import io.github.jedisfailover.internal.monitor.core.settings.MasterOption;
import io.github.jedisfailover.internal.monitor.core.settings.MasterSettings;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import io.github.jedisfailover.internal.monitor.core.state.Texts;
import java.util.List;
import java.util.Optional;

/** {@code SENTINEL SET}: pair after pair, as {@code sentinelSetCommand} in Redis' sentinel.c. */
final class SetOrder {
  private static final String DENIED =
      "ERR Reconfiguration of scripts path is denied for security reasons. Check the"
          + " deny-scripts-reconfig configuration directive in your Sentinel configuration";

  private final CoreState s;

  SetOrder(CoreState state) {
    this.s = state;
  }

  /** Where the reading of one line stands. */
  private static final class Line {
    final Group group;
    final List<String> words;
    final List<String> executable;
    int at;
    String error;

    Line(Group group, Order.Set order) {
      this.group = group;
      this.words = order.words();
      this.executable = order.executable();
    }

    String option() {
      return words.get(at);
    }

    String value(int index) {
      return words.get(at + index);
    }

    boolean has(int values) {
      return words.size() - 1 - at >= values;
    }

    void use(MasterSettings settings) {
      group.settings = settings;
    }

    void badValue(int index) {
      error = "ERR Invalid argument '" + value(index) + "' for SENTINEL SET '" + option() + "'";
    }
  }

  /** Returns the error. The pairs before it are applied. */
  Optional<String> apply(Group g, Order.Set order) {
    Line line = new Line(g, order);
    while (line.at < line.words.size()) {
      int values = option(line);
      if (line.error != null) {
        break;
      }
      event(line, values);
      line.at += 1 + values;
    }
    if (line.at > 0) {
      s.act(new CoreAction.UseSettings(g.settings));
    }
    return Optional.ofNullable(line.error);
  }

  /** Takes one option; returns how many values it has. */
  private int option(Line line) {
    Optional<MasterOption> known =
        MasterOption.named(line.option()).filter(o -> line.has(o.size()));
    if (known.isEmpty()) {
      line.error =
          "ERR Unknown option or number of arguments for SENTINEL SET '" + line.option() + "'";
      return 1;
    }
    MasterOption option = known.get();
    switch (option.kind()) {
      case COUNT, TIME, TIME_OR_OFF -> number(line, option);
      case SCRIPT -> script(line, option);
      case LOGIN -> login(line, option);
      case RENAMING -> rename(line);
    }
    return option.size();
  }

  private static void number(Line line, MasterOption option) {
    MasterOption.Kind kind = option.kind();
    Optional<Long> number = Numbers.between(kind.min, kind.max, line.value(1));
    if (number.isPresent()) {
      line.use(line.group.settings.with(option, number.get()));
    } else {
      line.badValue(1);
    }
  }

  private void script(Line line, MasterOption option) {
    String path = line.value(1);
    if (s.global.denyScriptsReconfig()) {
      line.error = DENIED;
    } else if (!path.isEmpty() && !line.executable.contains(path)) {
      line.error = "ERR " + option.notExecutable();
    } else {
      line.use(line.group.settings.with(option, path));
    }
  }

  /** Sentinel drops the connections so that the next ones introduce themselves anew. */
  private void login(Line line, MasterOption option) {
    line.use(line.group.settings.with(option, line.value(1)));
    s.act(new CoreAction.UseSettings(line.group.settings));
    line.group.nodes().forEach(n -> s.act(new CoreAction.CutLink(n.target)));
  }

  private static void rename(Line line) {
    String from = line.value(1);
    String to = line.value(2);
    if (from.isEmpty() || to.isEmpty()) {
      line.badValue(to.isEmpty() ? 2 : 1);
    } else {
      line.use(line.group.settings.withRenamed(from, to));
    }
  }

  private void event(Line line, int values) {
    boolean secret = line.option().equalsIgnoreCase("auth-pass");
    StringBuilder text = new StringBuilder(Texts.master(line.group));
    text.append(' ').append(line.option());
    text.append(' ').append(secret ? "******" : line.value(1));
    if (values == 2) {
      text.append(' ').append(line.value(2));
    }
    s.warn(line.group, "+set", text.toString());
  }
}
