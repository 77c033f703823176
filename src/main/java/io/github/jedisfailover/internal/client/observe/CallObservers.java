package io.github.jedisfailover.internal.client.observe;

import io.github.jedisfailover.event.FailoverListener;
import io.github.jedisfailover.internal.base.runtime.CallbackGuard;
import io.github.jedisfailover.internal.base.settings.CallObserverSource;
import io.github.jedisfailover.metrics.CallObserver;
import java.util.List;

/** Several observers as one, which never throws. */
final class CallObservers {
  private CallObservers() {}

  static CallObserver all(
      CallbackGuard guard,
      CallObserver meters,
      CallObserver own,
      List<FailoverListener> listeners) {
    CallObserver all = both(guarded(guard, meters), guarded(guard, own));
    for (FailoverListener listener : listeners) {
      if (listener instanceof CallObserverSource source) {
        all = both(all, guarded(guard, source.beside(own)));
      }
    }
    return all;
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
