package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.internal.base.jedis.ExpectedMember;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.core.convert.converter.Converter;
import org.springframework.data.redis.connection.FutureResult;

/**
 * Changes how Spring Data converts the reply to a command in a pipeline or transaction. Spring has
 * no API for that, and a Jedis builder never receives nil, so this class uses reflection. If a
 * later version lacks these members, Spring's conversion stays.
 */
@NullMarked
final class QueuedResults {
  private QueuedResults() {}

  static boolean areAccessible() {
    return SpringMembers.PIPELINE_RESULTS.exists()
        && SpringMembers.TRANSACTION_RESULTS.exists()
        && SpringMembers.NEW_RESULT.exists();
  }

  /** Converts a reply, which is null for nil. */
  interface Conversion extends UnaryOperator<@Nullable Object> {}

  /**
   * @param change receives Spring's conversion for the last queued command, and returns its
   *     replacement
   */
  static void convertLast(CorrectedConnection connection, Function<Conversion, Conversion> change) {
    convertLast(connection, connection.convertsResults(), change);
  }

  /**
   * @param converts whether the conversion applies, whatever the connection's setting is
   */
  @SuppressWarnings("unchecked") // The list contains the type that the constructor creates.
  static void convertLast(
      CorrectedConnection connection, boolean converts, Function<Conversion, Conversion> change) {
    ExpectedMember field =
        connection.isQueueing()
            ? SpringMembers.TRANSACTION_RESULTS
            : SpringMembers.PIPELINE_RESULTS;
    if (!SpringMembers.NEW_RESULT.exists() || !(field.of(connection) instanceof List<?> results)) {
      field.reportLoss();
      return;
    }
    int position = results.size() - 1;
    FutureResult<?> last = (FutureResult<?>) results.get(position);
    Adapter adapter = new Adapter(change.apply(last::convert));
    ((List<Object>) results)
        .set(
            position,
            SpringMembers.NEW_RESULT.call(last.getResultHolder(), adapter, converts, adapter));
  }

  /** Spring calls the supplier for nil, and also after the converter has returned null. */
  private static final class Adapter
      implements Converter<Object, @Nullable Object>, Supplier<@Nullable Object> {
    private final Conversion conversion;
    private boolean converted;

    Adapter(Conversion conversion) {
      this.conversion = conversion;
    }

    @Override
    @SuppressWarnings("NullAway") // It does not see that the result's type argument is nullable.
    public @Nullable Object convert(Object reply) {
      converted = true;
      return conversion.apply(reply);
    }

    @Override
    public @Nullable Object get() {
      return converted ? null : conversion.apply(null);
    }
  }
}
