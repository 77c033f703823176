package io.github.jedisfailover.internal.base.settings;

import io.github.jedisfailover.internal.base.text.Addresses;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names and values out of {@code redis+failover://user:password@h1:7000,h2:7001/0?name=value}. No
 * message shows a part of the URI that could belong to a password, also one that was not encoded.
 */
public final class SettingUri {
  /** The setting whose value is a URI. */
  public static final String NAME = "uri";

  private static final Pattern SCHEME = Pattern.compile("redis(s)?(\\+failover|-sentinel)?");
  private static final String ENCODE =
      "Percent-encode the characters @ : / ? # % in the user and the password";
  private static final String HIDDEN =
      " The text is not shown because it may be part of the password. " + ENCODE;

  private final Map<String, String> values = new LinkedHashMap<>();

  /** Whether the scheme is {@code redis} or {@code redis-sentinel}, as other clients have them. */
  private boolean foreign;

  /** Whether the hosts are Sentinels and the fragment is the master's name. */
  private boolean sentinels;

  private SettingUri() {}

  /**
   * @throws IllegalArgumentException naming the part of the URI and the rule
   */
  public static Map<String, String> parse(String uri) {
    SettingUri parsed = new SettingUri();
    parsed.read(ByteOrderMark.strip(uri).trim());
    return parsed.values;
  }

  /**
   * Replaces the setting {@code uri} by its parts; the other settings override them.
   *
   * @throws IllegalArgumentException naming the part of the URI and the rule
   */
  public static Map<String, String> expand(Map<String, String> settings) {
    Map<String, String> others = new LinkedHashMap<>(settings);
    String uri = others.remove(NAME);
    Map<String, String> all = uri == null ? new LinkedHashMap<>() : parse(uri);
    all.putAll(others);
    return all;
  }

  private void read(String uri) {
    int scheme = uri.indexOf("://");
    scheme(scheme < 0 ? "" : uri.substring(0, scheme).toLowerCase(Locale.ROOT));
    String rest = uri.substring(scheme + 3);
    int end = firstOf(rest, "/?#");
    String after = rest.substring(end);
    if (after.contains("@")) {
      throw new IllegalArgumentException(
          "the URI must not contain @ after its hosts. Write %40 in a parameter. " + ENCODE);
    }
    authority(rest.substring(0, end));
    int fragment = after.indexOf('#');
    if (fragment >= 0) {
      fragment(rest.substring(0, end), after.substring(0, fragment), after.substring(fragment + 1));
      after = after.substring(0, fragment);
    }
    int query = after.indexOf('?');
    path(query < 0 ? after : after.substring(0, query));
    if (query >= 0 && query + 1 < after.length()) {
      String[] parameters = after.substring(query + 1).split("&");
      for (int i = 0; i < parameters.length; i++) {
        parameter(parameters[i], i + 1);
      }
    }
  }

  private void scheme(String name) {
    Matcher scheme = SCHEME.matcher(name);
    if (!scheme.matches()) {
      throw new IllegalArgumentException(
          "the URI must start with redis+failover://, redis:// or redis-sentinel:// (rediss instead"
              + " of redis for TLS)");
    }
    foreign = !"+failover".equals(scheme.group(2));
    sentinels = "-sentinel".equals(scheme.group(2));
    if (scheme.group(1) != null) {
      values.put("tls", "true");
      if (sentinels) {
        values.put("sentinelTls", "true");
      }
    }
  }

  /** After a password parameter, a # may be part of it; the rest would be logged as a name. */
  private void fragment(String authority, String before, String name) {
    if (!sentinels
        || name.contains("?")
        || before.matches("(?i).*[?&][^&=]*pass[^&]*")
        || authority.matches("(?i).*,\\s*\\w*pass\\w*=.*")) {
      throw new IllegalArgumentException(
          "the URI must not contain # here. Write %23 in a password or parameter, and"
              + " masterName=... in the query for the master's name");
    }
    values.put("masterName", decoded("masterName", name));
  }

  private static int firstOf(String text, String characters) {
    int end = 0;
    while (end < text.length() && characters.indexOf(text.charAt(end)) < 0) {
      end++;
    }
    return end;
  }

  private void authority(String authority) {
    int at = authority.lastIndexOf('@');
    if (at >= 0) {
      login(authority.substring(0, at));
    }
    String nodes = authority.substring(at + 1);
    if (!nodes.isEmpty()) {
      String[] parts = nodes.split(",", -1);
      for (int i = 0; i < parts.length; i++) {
        parts[i] = node(parts[i], i + 1);
      }
      String setting = sentinels ? "sentinels" : "nodes";
      // A wrong host may be the start of a password, whose rest other errors would show.
      Addresses.nodes(setting, parts);
      values.put(setting, String.join(",", parts));
    }
  }

  private void login(String login) {
    int colon = login.indexOf(':');
    if (login.contains("@") || colon >= 0 && login.indexOf(':', colon + 1) >= 0) {
      throw new IllegalArgumentException(
          "the URI must have user:password before the @, but has another @ or : there. " + ENCODE);
    }
    if (foreign && colon < 0 && !login.isEmpty()) { // as redis-cli and Lettuce read password@host
      values.put("password", decoded("password", login));
      return;
    }
    String user = colon < 0 ? login : login.substring(0, colon);
    if (!user.isEmpty()) {
      values.put("user", decoded("user", user));
    }
    if (colon >= 0) {
      values.put("password", decoded("password", login.substring(colon + 1)));
    }
  }

  /** With the default port if there is none. */
  private String node(String node, int number) {
    int bracket = node.lastIndexOf(']');
    String port = node.substring(bracket + 1);
    boolean whole = bracket >= 0 ? node.startsWith("[") : port.indexOf(':') != 0 && !port.isEmpty();
    if (!whole || !port.matches("[^:]*(:\\d{1,5})?")) {
      throw new IllegalArgumentException(
          "the URI must list its hosts as host or host:port, but host "
              + number
              + " is neither."
              + HIDDEN);
    }
    return port.contains(":") ? node : node + (sentinels ? ":26379" : ":6379");
  }

  private void path(String path) {
    String database = path.replaceAll("^/|/$", "");
    if (!database.isEmpty()) {
      if (!database.matches("\\d{1,9}")) {
        throw new IllegalArgumentException(
            "the URI must have a database number as its path, or no path." + HIDDEN);
      }
      values.put("database", database);
    }
  }

  private void parameter(String parameter, int number) {
    int equals = parameter.indexOf('=');
    if (equals < 1) {
      throw new IllegalArgumentException(
          "the URI must have parameters of the form name=value, separated by &. Write %26 for an &"
              + " in a value");
    }
    String name =
        NamedSettings.canonical(decoded("a parameter name", parameter.substring(0, equals)));
    if (!NamedSettings.names().contains(name)) { // After an & in a password, it is the rest of it.
      throw NamedSettings.unknown(
          "parameter " + number + " of the URI is an unknown setting", name);
    }
    if (name.equals(NAME)) {
      throw new IllegalArgumentException("the URI must not have another URI as a parameter");
    }
    String value = decoded(name, parameter.substring(equals + 1));
    if (values.putIfAbsent(name, value) != null) {
      throw new IllegalArgumentException(
          name + " is given twice in the URI. Remove one of the values");
    }
  }

  /** {@code +} stays what it is: this is no form. */
  private static String decoded(String what, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    byte[] out = new byte[bytes.length];
    int length = 0;
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == '%') {
        int high = i + 2 < bytes.length ? Character.digit(bytes[i + 1], 16) : -1;
        int low = i + 2 < bytes.length ? Character.digit(bytes[i + 2], 16) : -1;
        if (high < 0 || low < 0) {
          throw new IllegalArgumentException(
              what
                  + " in the URI must have two hexadecimal digits after each %. Write %25 for a"
                  + " percent sign");
        }
        out[length++] = (byte) (high * 16 + low);
        i += 2;
      } else {
        out[length++] = bytes[i];
      }
    }
    return new String(out, 0, length, StandardCharsets.UTF_8);
  }
}
