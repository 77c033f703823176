package io.github.jedisfailover.internal.base.runtime;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/** The only door to chance: seeds and identities are drawn here and passed on as values. */
public final class Entropy {
  private static final String HEX = "0123456789abcdef";

  private Entropy() {}

  public static long seed() {
    return new SecureRandom().nextLong();
  }

  /** A fast source of random numbers for one thread. */
  public static LongSupplier generator() {
    return new SplittableRandom(seed())::nextLong;
  }

  /** A number from {@code low} to {@code high}, both included. */
  public static long between(long low, long high) {
    return low + (long) (new SecureRandom().nextDouble() * (high - low + 1));
  }

  /** From 0 to 1; quick, and good enough to keep callers apart. */
  public static double share() {
    return ThreadLocalRandom.current().nextDouble();
  }

  /** The same in an order of chance. */
  public static <T> List<T> shuffled(List<T> items) {
    List<T> shuffled = new ArrayList<>(items);
    Collections.shuffle(shuffled, new SecureRandom());
    return List.copyOf(shuffled);
  }

  /** Forty hex digits, as Sentinel's {@code myid}. */
  public static String id() {
    byte[] bytes = new byte[20];
    new SecureRandom().nextBytes(bytes);
    StringBuilder id = new StringBuilder(40);
    for (byte b : bytes) {
      id.append(HEX.charAt((b >> 4) & 15)).append(HEX.charAt(b & 15));
    }
    return id.toString();
  }
}
