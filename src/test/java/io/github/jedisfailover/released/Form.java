package io.github.jedisfailover.released;

/** Replaces the addresses, IDs and numbers in a message with placeholders. */
final class Form {
  private Form() {}

  static String of(String message) {
    return message
        .replaceAll("\\b\\p{XDigit}{40}\\b", "<id>")
        .replaceAll("sentinel-\\p{XDigit}{8}-", "sentinel-<id>-")
        .replaceAll("\\b\\d+\\.\\d+\\.\\d+\\.\\d+\\b", "<ip>")
        .replaceAll("\\b\\d+\\b", "<n>");
  }
}
