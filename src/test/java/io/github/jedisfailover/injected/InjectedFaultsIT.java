package io.github.jedisfailover.injected;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A client recovers from faults in the sockets, libraries and application code that it calls. */
class InjectedFaultsIT {
  @Test
  void aClientRecoversFromAFaultAtEachInjectionPoint() throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader usual = thread.getContextClassLoader();
    try (WeavingLoader loader = new WeavingLoader(InjectedFaults.WOVEN.keySet())) {
      thread.setContextClassLoader(loader);
      Object findings =
          loader.loadClass(InjectedFaults.class.getName()).getMethod("run").invoke(null);
      assertThat((List<?>) findings).isEmpty();
    } finally {
      thread.setContextClassLoader(usual);
    }
  }
}
