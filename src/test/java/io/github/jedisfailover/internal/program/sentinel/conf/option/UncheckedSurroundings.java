package io.github.jedisfailover.internal.program.sentinel.conf.option;

import java.util.List;
import java.util.Optional;

/** Accepts every path and resolves no host name, so that a test can read any configuration. */
public final class UncheckedSurroundings implements Surroundings {
  private String current;

  public UncheckedSurroundings(String directory) {
    this.current = directory;
  }

  @Override
  public Optional<String> enter(String next) {
    current = next.startsWith("/") ? next : current + "/" + next;
    return Optional.empty();
  }

  @Override
  public String directory() {
    return current;
  }

  @Override
  public boolean executable(String path) {
    return true;
  }

  @Override
  public Optional<String> openLog(String path) {
    return Optional.empty();
  }

  @Override
  public Optional<String> resolve(String host) {
    return Optional.empty();
  }

  @Override
  public List<String> include(String pattern) {
    return List.of();
  }
}
