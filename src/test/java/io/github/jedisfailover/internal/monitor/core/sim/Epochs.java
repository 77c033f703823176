package io.github.jedisfailover.internal.monitor.core.sim;

import io.github.jedisfailover.internal.monitor.core.SentinelCore;
import io.github.jedisfailover.internal.monitor.core.state.CoreState;
import io.github.jedisfailover.internal.monitor.core.state.Group;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.Map;

/**
 * Copies what {@link Invariants} checks after each step from the state of a core. A complete view
 * has the same values, but costs more than the step.
 *
 * @param configured the configuration epoch of each group
 */
record Epochs(long current, Map<String, Long> configured, boolean tilt) {
  private static final VarHandle STATE = stateOfCore();

  static Epochs of(SentinelCore core) {
    CoreState state = (CoreState) STATE.get(core);
    Map<String, Long> configured = new HashMap<>(2);
    for (Group group : state.groups.values()) {
      configured.put(group.name(), group.configEpoch());
    }
    return new Epochs(state.currentEpoch, configured, state.tilt);
  }

  private static VarHandle stateOfCore() {
    try {
      return MethodHandles.privateLookupIn(SentinelCore.class, MethodHandles.lookup())
          .findVarHandle(SentinelCore.class, "s", CoreState.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
