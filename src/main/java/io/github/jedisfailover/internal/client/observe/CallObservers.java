package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.internal.base.runtime.CallbackGuard;
import io.github.jedisfailover.metrics.CallObserver;

/** Several observers as one, which never throws. */
final class CallObservers {
  private CallObservers() {}

  static CallObserver all(CallbackGuard guard, CallObserver first, CallObserver second) {
    return both(guarded(guard, first), guarded(guard, second));
  }

  private static CallObserver guarded(CallbackGuard guard, CallObserver port) {
    if (port == CallObserver.NONE) {
      return port;
    }
    return (client, database, operation, batchSize) -> {
      CallObserver.Call call =
          guard.ask(
              () -> port.begin(client, database, operation, batchSize), CallObserver.Call.IGNORED);
      return result -> guard.run(() -> call.ended(result));
    };
  }

  private static CallObserver both(CallObserver first, CallObserver second) {
    if (first == CallObserver.NONE) {
      return second;
    }
    if (second == CallObserver.NONE) {
      return first;
    }
    return (client, database, operation, batchSize) -> {
      CallObserver.Call one = first.begin(client, database, operation, batchSize);
      CallObserver.Call two = second.begin(client, database, operation, batchSize);
      return result -> {
        one.ended(result);
        two.ended(result);
      };
    };
  }
}
