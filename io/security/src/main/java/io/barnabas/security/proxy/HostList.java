package io.barnabas.security.proxy;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hosts, as {@code NO_PROXY} or {@code http.nonProxyHosts} lists them: names, patterns with {@code
 * *}, addresses and CIDR ranges, each with an optional port. No name is resolved.
 *
 * @param coversSubdomains whether a name stands for its subdomains too, as in {@code NO_PROXY}
 */
record HostList(List<String> entries, boolean coversSubdomains) {
  private static final Pattern WITH_PORT = Pattern.compile("([^:]*|\\[.*]):(\\d{1,5})");
  private static final Pattern RANGE = Pattern.compile("(.*)/(\\d{1,3})");
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

  static HostList parse(@Nullable String text, boolean coversSubdomains) {
    return new HostList(
        Stream.of((text == null ? "" : text).split("[,|\\s]+", -1))
            .filter(it -> !it.isEmpty())
            .toList(),
        coversSubdomains);
  }

  /** Returns the host in lower case, without IPv6 brackets or a trailing dot. */
  static String bare(String host) {
    return host.toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]|\\.$", "");
  }

  boolean contains(String host, int port) {
    for (String entry : entries) {
      Matcher withPort = WITH_PORT.matcher(entry);
      if (withPort.matches()
          ? Integer.parseInt(withPort.group(2)) == port && matches(withPort.group(1), host)
          : matches(entry, host)) {
        return true;
      }
    }
    return false;
  }

  private boolean matches(String entry, String host) {
    Matcher range = RANGE.matcher(entry);
    Optional<byte[]> network = address(range.matches() ? range.group(1) : entry);
    if (network.isPresent()) {
      int bits = range.matches() ? Integer.parseInt(range.group(2)) : Integer.MAX_VALUE;
      return address(host).filter(it -> startsAlike(it, network.get(), bits)).isPresent();
    }
    boolean isDomain = coversSubdomains || entry.startsWith(".");
    String name = Pattern.quote(bare(entry).replaceFirst("^\\.", "")).replace("*", "\\E.*\\Q");
    return bare(host).matches((isDomain ? "(.*\\.)?" : "") + name);
  }

  private static boolean startsAlike(byte[] one, byte[] other, int bits) {
    return one.length == other.length
        && new BigInteger(1, one).xor(new BigInteger(1, other)).bitLength()
            <= Math.max(0, Byte.SIZE * one.length - bits);
  }

  /**
   * Parses an IP literal; returns empty for anything else. The added brackets keep the JDK from
   * doing a DNS lookup.
   */
  private static Optional<byte[]> address(String host) {
    String text = bare(host);
    if (!IPV4.matcher(text).matches() && !text.contains(":")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          InetAddress.getByName(text.contains(":") ? "[" + text + "]" : text).getAddress());
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }
}
