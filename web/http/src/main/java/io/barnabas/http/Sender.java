package io.barnabas.http;

import io.barnabas.observability.guard.BrowserGuard;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The origin of a request, according to its connection and headers.
 *
 * @param peer the connection's remote address
 * @param local the connection's local address
 * @param certifiedName the subject of the client's certificate
 */
public record Sender(
    RequestHead head,
    InetAddress peer,
    InetAddress local,
    boolean hasTls,
    Optional<String> certifiedName,
    Site site) {
  private static final Pattern PROXY_HEADER =
      Pattern.compile(
          "Forwarded|Via|X-(Forwarded|Original|Envoy)-.*|.*-(Real|Client|Connecting)-IP",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern PORT = Pattern.compile("^(\\[.*]|[^:]*):\\d+$");

  /**
   * The client's address: the last entry of X-Forwarded-For that is not a trusted proxy. Each proxy
   * appends its peer, so a client can forge only the entries before that one.
   */
  public InetAddress address() {
    InetAddress address = peer;
    if (!site.trusts(address)) {
      return address;
    }
    String hops = String.join(",", head.headers().getAll("X-Forwarded-For"));
    for (String hop : List.of(hops.split(",", -1)).reversed()) {
      try {
        address = InetAddress.ofLiteral(PORT.matcher(hop.strip()).replaceFirst("$1"));
      } catch (IllegalArgumentException unknown) {
        break;
      }
      if (!site.trusts(address)) {
        break;
      }
    }
    return address;
  }

  /** Whether the client speaks HTTPS, to this server or to a proxy. */
  public boolean isEncrypted() {
    if (!site.origin().isEmpty() && head.header("Origin").equals(site.origin())) {
      return site.origin().startsWith("https:");
    }
    return hasTls
        || (site.trusts(peer) && head.header("X-Forwarded-Proto").equalsIgnoreCase("https"));
  }

  /**
   * Whether the request comes directly from this machine. The Host must be this machine's, because
   * another site's name may resolve here. Always false if a proxy is configured: it forwards remote
   * clients, and may not be detectable.
   */
  public boolean isLocal() {
    return (peer.isLoopbackAddress() || peer.equals(local))
        && BrowserGuard.isOwnName(head.header("Host"), local)
        && !site.isBehindProxy()
        && !showsProxy();
  }

  /** Whether the request shows signs of a proxy, or is addressed to the public URL. */
  public boolean isRelayed() {
    return showsProxy()
        || site.origin().endsWith("://" + head.header("Host").toLowerCase(Locale.ROOT));
  }

  /**
   * Whether the request shows signs of a proxy. HTTP/1.0 is one, because nginx's plain {@code
   * proxy_pass} uses it and adds no header.
   */
  public boolean showsProxy() {
    return head.isHttp10()
        || head.headers().names().stream().anyMatch(PROXY_HEADER.asMatchPredicate())
        || !BrowserGuard.isOriginOfHost(head.header("Origin"), head.header("Host"));
  }
}
