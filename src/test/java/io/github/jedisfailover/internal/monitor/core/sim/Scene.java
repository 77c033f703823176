package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A scripted sequence of faults in which each fault depends on the state that the previous one
 * leaves. Random faults rarely produce such sequences.
 */
record Scene(String name, Consumer<Stage> script) {
  /** {@code -Dsimulation.scene=NAME} selects the only scenario to play. */
  private static final String ONLY = System.getProperty("simulation.scene", "");

  private static final List<Scene> ALL =
      Stream.of(
              GroupLifecycleScenes.ALL,
              DetachedReplicaScenes.ALL,
              CandidateScenes.ALL,
              RestartDataLossScenes.ALL,
              PreservedDataScenes.ALL,
              PromotionScenes.ALL,
              StartScenes.ALL,
              ForeignServerScenes.ALL)
          .flatMap(List::stream)
          .filter(s -> ONLY.isEmpty() || s.name.equals(ONLY))
          .toList();

  /**
   * Plays a random scenario and returns whether it did. By default, one call in four plays none.
   */
  static boolean play(SimWorld w, Accidents accidents, Random dice) {
    if (ONLY.isEmpty() && dice.nextInt(4) == 0) {
      return false;
    }
    Scene scene = ALL.get(dice.nextInt(ALL.size()));
    w.tell("scene: %s", scene.name);
    scene.script.accept(new Stage(w, accidents, dice));
    return true;
  }
}
