package io.barnabas.http;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.observability.guard.BrowserGuard;
import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** How clients reach a server through reverse proxies: its public URL and its trusted proxies. */
public final class Site {
  /** A server with no proxy configured. */
  public static final Site DIRECT = new Site("", "", List.of());

  private final String origin;
  private final String prefix;
  private final List<IpSubnetFilterRule> proxies;

  private Site(String origin, String prefix, List<IpSubnetFilterRule> proxies) {
    this.origin = origin;
    this.prefix = prefix;
    this.proxies = proxies;
  }

  /**
   * Reads {@code SERVER.public.url} and {@code SERVER.trusted.proxies}.
   *
   * @throws InvalidConfigException if either setting is malformed
   */
  public static Site of(String server, BrokerConfig config) {
    return of(
        server,
        Objects.requireNonNullElse(config.textOf(server, server + ".public.url"), ""),
        Objects.requireNonNullElse(config.textOf(server, server + ".trusted.proxies"), ""));
  }

  /** Parses the values of the public URL and trusted proxy settings. An empty value means unset. */
  public static Site of(String server, String publicUrl, String trustedProxies) {
    List<IpSubnetFilterRule> proxies = new ArrayList<>();
    for (String range : trustedProxies.split("[,\\s]+", -1)) {
      if (!range.isEmpty()) {
        proxies.add(parseRange(server, range));
      }
    }
    if (publicUrl.isBlank()) {
      return new Site("", "", proxies);
    }
    String url = publicUrl.strip().replaceFirst("/+$", "");
    // Validate strictly, because the path prefix is inserted unescaped into pages and cookies.
    if (!url.matches("(?i:https?)://([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{1,5})?(/\\w[\\w.~-]*)*")) {
      throw new InvalidConfigException(
          server
              + ".public.url must be like https://host[:port][/path], with only letters, digits and ._~- in the path");
    }
    String prefix = URI.create(url).getRawPath();
    String origin = url.substring(0, url.length() - prefix.length()).toLowerCase(Locale.ROOT);
    return new Site(
        origin.replaceFirst("^(http://.*):80$|^(https://.*):443$", "$1$2"), prefix, proxies);
  }

  private static IpSubnetFilterRule parseRange(String server, String range) {
    try {
      String[] parts = range.split("/", 2);
      if (!NetUtil.isValidIpV4Address(parts[0]) && !NetUtil.isValidIpV6Address(parts[0])) {
        // The JDK would also accept "10" and "10.1" as addresses.
        throw new IllegalArgumentException(range);
      }
      InetAddress address = InetAddress.ofLiteral(parts[0]);
      int bits = parts.length == 2 ? Integer.parseInt(parts[1]) : address.getAddress().length * 8;
      return new IpSubnetFilterRule(address, bits, IpFilterRuleType.ACCEPT);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException(
          "%s.trusted.proxies: %s is neither an IP address nor a range such as 10.0.0.0/8"
              .formatted(server, range));
    }
  }

  /** The public URL's origin, as a browser sends it; empty if no public URL is set. */
  String origin() {
    return origin;
  }

  /**
   * Creates the guard for a server that listens on {@code address} and whose setting names start
   * with {@code server}.
   */
  public BrowserGuard guard(InetAddress address, String server) {
    return new BrowserGuard(address, origin, server);
  }

  /** The public URL without a trailing slash; empty if it is not set. */
  public String publicUrl() {
    return origin + prefix;
  }

  /** The public URL's path, such as {@code /kafka}; empty for none. */
  public String prefix() {
    return prefix;
  }

  /** Whether a public URL or a trusted proxy is configured. */
  public boolean isBehindProxy() {
    return !origin.isEmpty() || !proxies.isEmpty();
  }

  boolean trusts(InetAddress address) {
    return !proxies.isEmpty()
        && proxies.stream().anyMatch(it -> it.matches(new InetSocketAddress(address, 0)));
  }

  /** Removes the public path prefix, unless the proxy has already stripped it. */
  public String withoutPrefix(String path) {
    if (path.equals(prefix)) {
      return "/";
    }
    return path.startsWith(prefix) && path.startsWith("/", prefix.length())
        ? path.substring(prefix.length())
        : path;
  }
}
