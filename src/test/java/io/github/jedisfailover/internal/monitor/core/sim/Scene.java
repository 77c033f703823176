package io.github.jedisfailover.internal.monitor.core.sim;

import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Accidents that follow from each other, as they do in life: what one leaves is what the next one
 * meets. Chance alone seldom puts them together.
 */
record Scene(String name, Consumer<Stage> script) {
  /** {@code -Dsimulation.scene=NAME}: each run begins with this one. */
  private static final String ONLY = System.getProperty("simulation.scene", "");

  private static final List<Scene> ALL =
      Stream.of(
              LifeScenes.ALL,
              AsideScenes.ALL,
              CandidateScenes.ALL,
              JudgedScenes.ALL,
              KeptScenes.ALL,
              PromotionScenes.ALL,
              StartScenes.ALL,
              StrangerScenes.ALL)
          .flatMap(List::stream)
          .filter(s -> ONLY.isEmpty() || s.name.equals(ONLY))
          .toList();

  /** One run in four has none. */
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
