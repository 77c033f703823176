package io.github.jedisfailover.internal.program.cli;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Words picocli's errors without the rejected argument, which may be a password or part of one. */
@NullMarked
final class UsageText {
  private UsageText() {}

  static String of(ParameterException error, List<String> arguments) {
    if (error instanceof UnmatchedArgumentException unmatched) {
      return unexpected(unmatched, arguments);
    }
    if (error.getArgSpec() instanceof OptionSpec option && error.getValue() != null) {
      return "Invalid value for option '" + option.longestName() + "': expected " + kind(option);
    }
    return String.valueOf(error.getMessage())
        .replaceFirst("(?s) but found '.*", "")
        .replaceFirst("(?s) without '.*", " without a value");
  }

  private static String unexpected(UnmatchedArgumentException error, List<String> arguments) {
    String argument = error.getUnmatched().get(0);
    String name = argument.split("=", 2)[0];
    if (name.matches("--[a-z-]+|-[a-zA-Z]")) {
      return "Unknown option: '" + name + "'";
    }
    int position = arguments.indexOf(argument) + 1;
    List<String> similar = error.getSuggestions();
    return (position == 0 ? "An argument" : "Argument " + position)
        + " is not expected. It is not shown, because it may be a password."
        + (similar.isEmpty() ? "" : " Did you mean " + similar.get(0) + "?");
  }

  private static String kind(ArgSpec option) {
    Class<?> type = option.auxiliaryTypes()[0];
    if (type.isEnum()) {
      return "one of " + Arrays.toString(type.getEnumConstants()).toLowerCase(Locale.ROOT);
    }
    return switch (type.getSimpleName()) {
      case "boolean", "Boolean" -> "no value";
      case "int", "Integer", "long", "Long" -> "a whole number";
      default -> option.paramLabel();
    };
  }
}
