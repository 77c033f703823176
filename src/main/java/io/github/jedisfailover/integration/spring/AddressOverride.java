package io.github.jedisfailover.integration.spring;

import io.github.jedisfailover.integration.spring.RankedProperties.Ranked;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;

/**
 * An address in Boot's properties whose source has a higher precedence than the client's addresses.
 * Whoever set it expects the application to use that server.
 *
 * @param address empty if Boot's URL is invalid
 * @param boot the properties that override the client's addresses
 */
@NullMarked
record AddressOverride(Optional<HostAndPort> address, List<Ranked> boot, Ranked ours) {
  private static final String BOOT = "spring.data.redis.";

  /** The property {@code nodes} replaces a URI's nodes, but not its Sentinels or voters. */
  private static final Pattern NAMES_MONITORS =
      Pattern.compile("(?i)-sentinel://|[?&](sentinels|monitors)=");

  /**
   * @param hasDetails whether a bean replaces the addresses of the properties
   */
  static List<AddressOverride> in(RankedProperties properties, boolean hasDetails) {
    Ranked ours = hasDetails ? properties.code() : ours(properties);
    Optional<Ranked> url = properties.text(BOOT + "url");
    Optional<Ranked> host = properties.text(BOOT + "host");
    // A service link of Kubernetes has the form tcp://host:port, and is no port.
    Optional<Ranked> port =
        properties.text(BOOT + "port").filter(given -> given.value().matches("\\d{1,5}"));
    HostAndPort address =
        new HostAndPort(
            host.map(Ranked::value).orElse("localhost"),
            port.map(given -> Integer.valueOf(given.value())).orElse(Protocol.DEFAULT_PORT));

    List<AddressOverride> all = new ArrayList<>();
    url.filter(given -> given.overrides(ours))
        .ifPresent(
            given -> all.add(new AddressOverride(addressOf(given.value()), List.of(given), ours)));
    List<Ranked> parts =
        Stream.concat(host.stream(), port.stream())
            .filter(given -> given.overrides(ours))
            .filter(given -> url.map(given::overrides).orElse(true)) // Boot prefers the URL.
            .toList();
    if (!parts.isEmpty()) {
      all.add(new AddressOverride(Optional.of(address), parts, ours));
    }
    return all;
  }

  /** Returns the lowest of the addresses in force, because each of them leads to the group. */
  private static Ranked ours(RankedProperties properties) {
    List<Ranked> given = new ArrayList<>();
    properties.list(PropertyNames.property("nodes")).ifPresent(given::add);
    properties.list(PropertyNames.property("sentinels")).ifPresent(given::add);
    Optional<Ranked> uri = properties.text(PropertyNames.property("uri"));
    if (given.isEmpty()) {
      uri.or(() -> properties.list(BOOT + "sentinel.nodes")).ifPresent(given::add);
    } else {
      uri.filter(found -> NAMES_MONITORS.matcher(found.value()).find()).ifPresent(given::add);
    }
    properties.list(PropertyNames.property("monitors")).ifPresent(given::add);
    return given.stream().max(Comparator.comparingInt(Ranked::rank)).orElseGet(properties::code);
  }

  private static Optional<HostAndPort> addressOf(String url) {
    try {
      URI uri = new URI(url);
      int port = uri.getPort() < 0 ? Protocol.DEFAULT_PORT : uri.getPort();
      return Optional.ofNullable(uri.getHost()).map(host -> new HostAndPort(host, port));
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  /** Quotes no value, because even a mistyped host may contain a password. */
  String message() {
    return ("The address in %s is not a known member of the group. Its source"
            + " has a higher precedence than %s, but the client would ignore it and use the group."
            + " To use that server, as in a test, use @ServiceConnection, or set jedis-failover.nodes to"
            + " it, and clear the group's password and any Sentinels and voters. If a bean of yours supplies the addresses,"
            + " change that bean instead. To use the group, remove that address (see"
            + " spring-checklist.md#service-connections in the manual).")
        .formatted(boot.stream().map(Ranked::origin).collect(Collectors.joining(" and ")), ours);
  }
}
