package io.github.jedisfailover.internal.base.text;

/** Tells addresses in numbers from names, without looking anything up. */
public final class IpText {

  private IpText() {}

  /** Four numbers up to 255, or groups of hex digits with at least two colons. */
  public static boolean isIp(String host) {
    if (host.indexOf(':') >= 0) {
      return host.matches("[0-9a-fA-F:.]{2,45}(%[0-9a-zA-Z]+)?")
          && host.indexOf(':') != host.lastIndexOf(':');
    }
    String[] part = host.split("\\.", -1);
    if (part.length != 4) {
      return false;
    }
    for (String p : part) {
      if (!isOctet(p)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isOctet(String text) {
    boolean digits = !text.isEmpty() && text.length() <= 3;
    for (int i = 0; digits && i < text.length(); i++) {
      digits = text.charAt(i) >= '0' && text.charAt(i) <= '9';
    }
    return digits && Integer.parseInt(text) <= 255;
  }

  /** Whether the host is {@code localhost} or a loopback address. */
  public static boolean isLoopback(String host) {
    return host.equals("localhost") || host.equals("::1") || host.startsWith("127.") && isIp(host);
  }
}
