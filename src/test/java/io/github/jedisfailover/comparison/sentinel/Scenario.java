package io.github.jedisfailover.comparison.sentinel;

import java.util.function.Consumer;

/**
 * One row of the comparison.
 *
 * @param id a number, followed by a letter if the scenario has variants
 * @param steps what the operator does, or what fails, while the application writes
 */
record Scenario(String id, String title, Setup setup, Consumer<Run> steps) {
  /** Returns the identifier without the variant's letter. */
  int number() {
    return Integer.parseInt(id.replaceAll("\\D", ""));
  }

  @Override
  public String toString() {
    return id + ": " + title;
  }
}
