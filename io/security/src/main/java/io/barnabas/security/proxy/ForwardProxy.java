package io.barnabas.security.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP proxy, which is reached without TLS.
 *
 * @param host a name or IP address, without brackets for IPv6
 * @param user empty if the proxy needs no login
 * @param source the variable, property or setting that names the proxy
 */
public record ForwardProxy(String host, int port, String user, String password, String source) {
  private static final int MAX_PORT = 65_535;

  /**
   * Used instead of {@link java.net.URI}, which rejects an underscore in the host and an {@code @}
   * in the password.
   */
  private static final Pattern FORM =
      Pattern.compile(
          "(?i)(?:http://|(?!\\w+://))(?:([^:]*)(?::(.*))?@)?([\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?/?");

  /** Empty unless the text is {@code [http://][user[:password]@]host[:port]}. */
  static Optional<ForwardProxy> parse(String url, String source) {
    Matcher form = FORM.matcher(url);
    if (!form.matches()) {
      return Optional.empty();
    }
    return Optional.of(
            new ForwardProxy(
                HostList.bare(form.group(3)),
                Integer.parseInt(Objects.requireNonNullElse(form.group(4), "80")),
                decode(form.group(1)),
                decode(form.group(2)),
                source))
        .filter(it -> it.port > 0 && it.port <= MAX_PORT);
  }

  /** Decodes percent escapes. Plus signs and stray percent signs are left unchanged. */
  private static String decode(@Nullable String text) {
    return text == null
        ? ""
        : URLDecoder.decode(
            text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
  }

  /**
   * Whether this status may come from the proxy itself. The server may still have received the
   * request.
   */
  public static boolean mayFailWith(int status) {
    return Set.of(403, 407, 500, 502, 503, 504).contains(status);
  }

  /** Follows the failure of a request through this proxy, and says what to set. */
  public String advice() {
    return "through %s; check the proxy and its login, or list a server that needs no proxy in %s"
        .formatted(this, source.endsWith(".proxyHost") ? "http.nonProxyHosts" : "NO_PROXY");
  }

  public boolean hasLogin() {
    return !user.isEmpty();
  }

  /** The value of the header {@code Proxy-Authorization}. */
  public String authorization() {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }

  public InetSocketAddress address() {
    return InetSocketAddress.createUnresolved(host, port);
  }

  public Proxy toJdk() {
    return new Proxy(Proxy.Type.HTTP, address());
  }

  public PasswordAuthentication login() {
    return new PasswordAuthentication(user, password.toCharArray());
  }

  /** Supplies the credentials to a proxy that asks for them, and never to a server. */
  public Authenticator authenticator() {
    return new Authenticator() {
      @Override
      protected @Nullable PasswordAuthentication getPasswordAuthentication() {
        return getRequestorType() == RequestorType.PROXY ? login() : null;
      }
    };
  }

  /** Omits the credentials, because the result is logged. */
  @Override
  public String toString() {
    return "the proxy " + host + ":" + port + " of " + source;
  }
}
