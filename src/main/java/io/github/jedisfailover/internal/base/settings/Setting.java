package io.github.jedisfailover.internal.base.settings;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A row of the tables of settings: the name, what a value does, and what is said of it. Texts,
 * Spring's properties, their description for editors, the dump and changes while the client runs
 * are all made of it. Not changed once it stands in the table.
 */
public final class Setting {
  private final String name;
  private final Class<?> type;
  private final boolean list;
  private final BiConsumer<Draft, Text> effect;
  private final Map<String, String> choices = new LinkedHashMap<>();
  private String about;
  private String unset;
  private boolean secret;
  private boolean live;
  private Function<ResolvedConfig, Object> shown;

  private Setting(String name, Class<?> type, boolean list, BiConsumer<Draft, Text> effect) {
    this.name = name;
    this.type = type;
    this.list = list;
    this.effect = effect;
  }

  /**
   * @param type that Spring binds and editors know; its text is what the effect reads
   */
  static Setting of(String name, Class<?> type, BiConsumer<Draft, Text> effect) {
    return new Setting(name, type, false, effect);
  }

  /**
   * @param type of each part
   */
  static Setting ofList(String name, Class<?> type, BiConsumer<Draft, Text> effect) {
    return new Setting(name, type, true, effect);
  }

  /** No message may show the value. */
  Setting secret() {
    secret = true;
    return this;
  }

  /** Has no default, or one that only a sentence can tell. */
  Setting about(String text) {
    about = text;
    return this;
  }

  /**
   * @param byDefault what counts while it is not set, as one would write it
   */
  Setting about(String text, String byDefault) {
    unset = byDefault;
    return about(text);
  }

  /** One of the words that editors offer. */
  Setting choice(String word, String text) {
    choices.put(word, text);
    return this;
  }

  Setting choices(Map<String, String> more) {
    choices.putAll(more);
    return this;
  }

  /** What the dump shows, and is logged of a change: no secret. */
  Setting shown(Function<ResolvedConfig, Object> value) {
    shown = value;
    return this;
  }

  /** May be changed while the client runs: whatever uses it asks for it each time. */
  Setting live() {
    live = true;
    return this;
  }

  public String name() {
    return name;
  }

  /** Of the value, or of each part of a list. */
  public Class<?> type() {
    return type;
  }

  public boolean isList() {
    return list;
  }

  public String about() {
    return about;
  }

  /** As one would write it; {@code null} if there is none. */
  public String byDefault() {
    return unset;
  }

  /** Words for the value and what they mean, maybe empty; others may be allowed too. */
  public Map<String, String> choices() {
    return choices;
  }

  /** Whether no message may show the value. */
  public boolean isSecret() {
    return secret;
  }

  boolean isLive() {
    return live;
  }

  boolean isShown() {
    return shown != null;
  }

  /** What is told of its value there. */
  public Object in(ResolvedConfig config) {
    return shown.apply(config);
  }

  /**
   * Checks the value and keeps it.
   *
   * @throws IllegalArgumentException naming the setting, the rule and, unless it is a secret, the
   *     value
   */
  void apply(Draft draft, String value) {
    try {
      effect.accept(draft, new Text(name, value));
    } catch (IllegalArgumentException e) {
      if (secret) {
        // not even as the cause: its message has the value
        throw new IllegalArgumentException(
            name + " is not valid (the value is a secret and is not shown)");
      }
      throw named(e);
    }
  }

  /** A builder names its own setter; here that is the last part of the name. */
  private IllegalArgumentException named(IllegalArgumentException e) {
    String setter = name.substring(name.lastIndexOf('.') + 1);
    String message = String.valueOf(e.getMessage());
    return message.startsWith(setter + " ") && !setter.equals(name)
        ? new IllegalArgumentException(name + message.substring(setter.length()), e)
        : e;
  }
}
