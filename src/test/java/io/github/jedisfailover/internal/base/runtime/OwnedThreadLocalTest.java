package io.github.jedisfailover.internal.base.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OwnedThreadLocalTest {
  private final OwnedThreadLocal<Object> local = new OwnedThreadLocal<>(Object::new);

  @Test
  void aValueLivesAsLongAsItsThread() {
    Reference<Object> own = new WeakReference<>(local.get());
    Reference<Object> other = valueOfAnotherThread();
    await()
        .until(
            () -> {
              System.gc();
              valueOfAnotherThread(); // A new entry removes the stale ones.
              return other.refersTo(null);
            });
    assertThat(own.get()).isSameAs(local.get());
  }

  private Reference<Object> valueOfAnotherThread() {
    return CompletableFuture.supplyAsync(
            () -> new WeakReference<>(local.get()), task -> new Thread(task).start())
        .join();
  }
}
