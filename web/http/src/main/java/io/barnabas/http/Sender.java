package io.barnabas.http;

import io.barnabas.observability.guard.BrowserGuard;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a request comes from, as far as its connection and its headers tell.
 *
 * @param peer the other end of the connection
 * @param local this end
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
   * The client's address. Each proxy appends its peer to X-Forwarded-For, so the last entry that is
   * no trusted proxy is the first that a client can't have made up.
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
   * Whether it comes straight from this machine. A foreign name may lead a browser here, and a
   * proxy brings clients from anywhere. Not every proxy shows, so none may be configured.
   */
  public boolean isLocal() {
    return (peer.isLoopbackAddress() || peer.equals(local))
        && BrowserGuard.isOwnName(head.header("Host"), local)
        && !site.isBehindProxy()
        && !showsProxy();
  }

  /** Whether it shows a proxy, or is addressed to the public URL. */
  public boolean isRelayed() {
    return showsProxy()
        || site.origin().endsWith("://" + head.header("Host").toLowerCase(Locale.ROOT));
  }

  /** A bare {@code proxy_pass} of nginx adds no header; its HTTP/1.0 gives it away. */
  public boolean showsProxy() {
    return head.isHttp10()
        || head.headers().names().stream().anyMatch(PROXY_HEADER.asMatchPredicate())
        || !BrowserGuard.isOriginOfHost(head.header("Origin"), head.header("Host"));
  }
}
