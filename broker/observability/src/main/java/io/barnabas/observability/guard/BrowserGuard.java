package io.barnabas.observability.guard;

import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * Rejects cross-site requests, and tells browsers to load and run only this server's own files.
 *
 * @param address the address that the server listens on
 * @param publicOrigin the origin of the server's public URL; empty if none is set
 * @param server the prefix of the server's settings
 */
public record BrowserGuard(InetAddress address, String publicOrigin, String server) {
  private static final Set<String> OWN_NAMES = Set.of("localhost", "127.0.0.1", "[::1]");
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  /**
   * Returns the reason to reject a request, if any.
   *
   * @param header returns a header's first value, or "" if it is absent
   */
  public Optional<String> refusal(boolean isRead, UnaryOperator<String> header) {
    String host = header.apply("Host");
    if (host.isEmpty()) {
      return Optional.of("the request names no host");
    }
    if (address.isLoopbackAddress() && !isOwnName(host, address) && !isPublicName(host)) {
      // Prevent DNS rebinding, where a web site points its own host name at the loopback address.
      return Optional.of("this address is not known here: " + host + hint());
    }
    // Allow read-only navigation, so that links from other sites work.
    boolean follows = isRead && header.apply("Sec-Fetch-Mode").equals("navigate");
    return follows || isSameOrigin(host, header)
        ? Optional.empty()
        : Optional.of("requests from other sites are refused" + hint());
  }

  private String hint() {
    return ". Behind a proxy, set " + server + ".public.url";
  }

  /**
   * A proxy may have rewritten Host, so two other headers are trusted too: Sec-Fetch-Site, which
   * browsers send only over HTTPS, and X-Requested-With, which other sites cannot set because this
   * server never allows CORS.
   */
  private boolean isSameOrigin(String host, UnaryOperator<String> header) {
    String origin = header.apply("Origin");
    return switch (header.apply("Sec-Fetch-Site")) {
      case "cross-site", "same-site" -> false;
      case "same-origin" -> true;
      default ->
          isOriginOfHost(origin, host)
              || origin.equals(publicOrigin)
              || (publicOrigin.isEmpty() && header.apply("X-Requested-With").equals("Barnabas"));
    };
  }

  /** Also true if {@code origin} is empty. */
  public static boolean isOriginOfHost(String origin, String host) {
    return origin.isEmpty() || authority(origin).equals(host);
  }

  private boolean isPublicName(String host) {
    return !publicOrigin.isEmpty() && name(authority(publicOrigin)).equals(name(host));
  }

  public static boolean isOwnName(String host, InetAddress own) {
    return OWN_NAMES.contains(name(host)) || name(host).equals(own.getHostAddress());
  }

  private static String authority(String origin) {
    int slashes = origin.indexOf("://");
    return slashes < 0 ? "" : origin.substring(slashes + 3);
  }

  private static String name(String host) {
    int colon = host.lastIndexOf(':');
    return (colon > host.lastIndexOf(']') ? host.substring(0, colon) : host)
        .toLowerCase(Locale.ROOT);
  }

  /** Sets the headers that every response has. */
  public static void protect(BiConsumer<String, String> headers) {
    headers.accept("Content-Security-Policy", POLICY);
    headers.accept("X-Content-Type-Options", "nosniff");
    headers.accept("Referrer-Policy", "no-referrer");
    headers.accept("Cross-Origin-Resource-Policy", "same-origin");
    headers.accept("Cache-Control", "no-store");
  }
}
