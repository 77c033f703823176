package io.github.jedisfailover.model;

import java.util.List;

/**
 * One command of a program.
 *
 * @param token a text that no other command of the scenario has, which identifies effects and
 *     replies
 * @param size the approximate size of the value in bytes
 */
record Command(Verb verb, Family family, String key, String token, int size) {
  static final char PADDING = '~';
  static final String RAISED_BY = " raised by ";

  /** Returns the token, padded to the size of the command. */
  String value() {
    return token + String.valueOf(PADDING).repeat(Math.max(0, size - token.length()));
  }

  /** Returns the text that {@link Replies} makes of {@link #value}. */
  String valueText() {
    return size > token.length() ? token + PADDING + size : token;
  }

  /** Each counter has its own increment, so that a reply shows which key it belongs to. */
  int increment() {
    return family == Family.LIST ? 1 : 1000 + Math.floorMod(key.hashCode(), 9000);
  }

  /** Returns the error message that a failing script produces. */
  String errorText() {
    List<String> words = Scripts.ERROR_WORDS;
    return words.get(Math.floorMod(token.hashCode(), words.size())) + RAISED_BY + token + ".";
  }

  List<String> keys() {
    return List.of(key);
  }

  List<String> scriptArguments() {
    boolean fails = verb.failsOnPurpose();
    return List.of(Integer.toString(increment()), fails ? errorText() : value());
  }

  @Override
  public String toString() {
    return verb + " " + key + " " + (verb.failsOnPurpose() ? errorText() : valueText());
  }
}
