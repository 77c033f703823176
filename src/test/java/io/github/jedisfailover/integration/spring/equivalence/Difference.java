package io.github.jedisfailover.integration.spring.equivalence;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The permitted differences from Lettuce. They are the entries of the checklist, in its order. */
enum Difference {
  /** This needs a fault, which the comparison does not inject. */
  LOST_REPLY("Lost replies", comparison -> false),

  /** The comparison interrupts no thread. */
  INTERRUPT("Interrupts", comparison -> false),

  /** The comparison uses only templates and the methods of a connection that send commands. */
  NATIVE_CONNECTION("Native connections", comparison -> false),

  /** The comparison does not subscribe. */
  SUBSCRIPTION("Subscriptions", comparison -> false),

  /** The comparison uses no cache. */
  CACHE_PUT("Cache puts", comparison -> false),

  /** The test servers have no JSON module. */
  JSON("JSON documents", comparison -> false),

  NESTING("Nesting", comparison -> comparison.isRejectedInBatch("Nested\\..*")),

  SERVER_COMMAND(
      "Other server commands",
      comparison -> comparison.isRejectedInBatch("Server\\..*|Key\\.move\\(.*")),

  RAW_RESULT(
      "Raw results",
      comparison ->
          comparison.isEqualAfter(
              "Raw\\..*", text -> text.replace("bytes ", "").replace("=", ", "))),

  RESULT_DETAIL(
      "Details of results",
      comparison ->
          comparison.isEqualAfter(
                  "Set\\.(members|union|difference|intersect)\\(.*", Difference::sorted)
              || comparison.isEqualAfter(
                  "Geo\\.radius\\(.*", text -> text.replaceAll("metric=\\w+, value=0.0D", ""))
              || comparison.isEqualAfter(
                  "Stream\\.(info|groups|consumers)\\(.*", Difference::infoFields)
              || comparison.isEqualAfter(
                  "Stream\\.pending\\(Object,String\\).*",
                  text -> text.replaceAll("inclusive=\\w+", ""))),

  UNUSUAL_ARGUMENT("Unusual arguments", Difference::hasUnusualArgument);

  private final String title;
  private final Predicate<Comparison> explains;

  Difference(String title, Predicate<Comparison> explains) {
    this.title = title;
    this.explains = explains;
  }

  /** The outcomes of one call on both drivers. */
  record Comparison(String call, Mode mode, Outcome lettuce, Outcome ours) {
    boolean isRejectedInBatch(String calls) {
      return call.matches(calls)
          && mode != Mode.ALONE
          && ours.result().equals("throws InvalidDataAccessApiUsageException");
    }

    boolean isEqualAfter(String calls, UnaryOperator<String> change) {
      return call.matches(calls)
          && change.apply(lettuce.result()).equals(change.apply(ours.result()))
          && lettuce.data().equals(ours.data());
    }
  }

  String title() {
    return title;
  }

  static Optional<Difference> explaining(Comparison comparison) {
    return Stream.of(values()).filter(known -> known.explains.test(comparison)).findFirst();
  }

  private static String sorted(String text) {
    return Stream.of(text.split("\\b")).sorted().toList().toString();
  }

  private static String infoFields(String text) {
    return Stream.of(text.replaceAll("-entry=\\[.*?]]", "").split("[\\[\\], ]+"))
        .sorted()
        .toList()
        .toString();
  }

  /** The data must still be equal. */
  private static boolean hasUnusualArgument(Comparison comparison) {
    String rejection = comparison.lettuce().message();
    boolean unusual =
        rejection.matches(".*IllegalArgumentException: .* must not be empty")
            || rejection.contains("ScoresAndValues must not contain null")
            || rejection.contains("NOACK option is only supported by XREADGROUP")
            || comparison
                .ours()
                .message()
                .contains("must be less than Integer.MAX_VALUE for restore")
            || comparison
                    .call()
                    .matches("Stream\\.pending\\(.*inclusive=false, value=Optional\\[.*")
                && !comparison.ours().throwsException();
    return unusual && comparison.lettuce().data().equals(comparison.ours().data());
  }
}
