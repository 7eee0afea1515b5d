package io.barnabas.console.web;

import com.sun.net.httpserver.Headers;
import java.net.InetAddress;
import java.net.URI;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses what other web sites make a visitor's browser ask for, and tells the browser to run and
 * load nothing but our own files.
 */
public final class SiteGuard {
  private static final Set<String> READING = Set.of("GET", "HEAD");
  private static final Set<String> OWN_NAMES = Set.of("localhost", "127.0.0.1", "[::1]");

  private static final Pattern PROXY_HEADER =
      Pattern.compile("Forwarded|Via|X-Real-IP|X-Forwarded-.*", Pattern.CASE_INSENSITIVE);

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private final boolean onlyThisMachine;
  private final String address;

  /**
   * @param address that is listened on
   */
  public SiteGuard(InetAddress address) {
    this.onlyThisMachine = address.isLoopbackAddress();
    this.address = address.getHostAddress();
  }

  /** Why a request is refused, null if it is not. */
  public @Nullable String refusal(String method, Headers headers) {
    String host = headers.getFirst("Host");
    if (host == null) {
      return "the request names no host";
    }
    if (onlyThisMachine
        && !OWN_NAMES.contains(withoutPort(host))
        && !address.equals(withoutPort(host))) {
      // A name of somebody else's that leads here is how a web site gets at what only this
      // machine may reach (DNS rebinding).
      return "this address is not known here: " + host;
    }
    String site = headers.getFirst("Sec-Fetch-Site");
    boolean fromElsewhere = "cross-site".equals(site) || "same-site".equals(site);
    String origin = headers.getFirst("Origin");
    if (origin != null && !host.equals(authority(origin))) {
      fromElsewhere = true;
    }
    // Who follows a link on another page comes from there, and may look.
    boolean follows =
        READING.contains(method) && "navigate".equals(headers.getFirst("Sec-Fetch-Mode"));
    return fromElsewhere && !follows ? "requests from other sites are refused" : null;
  }

  /**
   * Whether a request comes from this machine, and by no way round. A name of somebody else's may
   * lead a browser here, and a proxy brings visitors from anywhere.
   *
   * @param own the address that the request came to
   */
  static boolean isFromHere(
      InetAddress visitor, InetAddress own, String protocol, Headers headers) {
    String host = headers.getFirst("Host");
    return (visitor.isLoopbackAddress() || visitor.equals(own))
        && host != null
        && (OWN_NAMES.contains(withoutPort(host)) || withoutPort(host).equals(own.getHostAddress()))
        && !showsProxy(protocol, headers);
  }

  /** A bare {@code proxy_pass} of nginx adds no header; only its HTTP/1.0 gives it away. */
  static boolean showsProxy(String protocol, Headers headers) {
    return !protocol.equals("HTTP/1.1")
        || headers.keySet().stream().anyMatch(PROXY_HEADER.asMatchPredicate());
  }

  private static String withoutPort(String host) {
    int colon = host.lastIndexOf(':');
    return colon > host.lastIndexOf(']') ? host.substring(0, colon) : host;
  }

  private static @Nullable String authority(String origin) {
    try {
      return URI.create(origin).getRawAuthority();
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  public static void protect(Headers headers) {
    headers.set("Content-Security-Policy", POLICY);
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("Referrer-Policy", "no-referrer");
    headers.set("Cross-Origin-Resource-Policy", "same-origin");
    headers.set("Cache-Control", "no-store");
  }
}
