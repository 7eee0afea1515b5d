package io.barnabas.security.proxy;

import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Chooses a request's proxy by its scheme. The system properties {@code https.proxyHost} and {@code
 * http.proxyHost} come first, then the variables {@code https_proxy} and {@code http_proxy}, then
 * their upper-case forms. Thread-safe.
 */
public final class Proxies {
  private static final String TUNNEL_SCHEMES = "jdk.http.auth.tunneling.disabledSchemes";
  private static final HostList LOOPBACK = HostList.parse("localhost,127.0.0.0/8,::1", true);

  /** Link-local addresses, and those of the metadata servers of Amazon, Google and Alibaba. */
  private static final HostList METADATA =
      HostList.parse(
          "169.254.0.0/16,fd00:ec2::/32,fd20:ce::254,metadata.google.internal,100.100.100.200",
          false);

  private static final Proxies PROCESS = new Proxies(System::getProperties, System.getenv());

  private final Supplier<Properties> properties;
  private final Map<String, String> environment;
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  public Proxies(Supplier<Properties> properties, Map<String, String> environment) {
    this.properties = properties;
    this.environment = environment;
  }

  public static Proxies ofProcess() {
    return PROCESS;
  }

  /**
   * Lets the JDK's HTTP clients send the configured password to the HTTPS proxy. The JDK reads the
   * system property only once, so call this at startup. Libraries must leave this call to the
   * application.
   */
  public static void allowLoginForTunnels() {
    if (System.getProperty(TUNNEL_SCHEMES) == null
        && PROCESS
            .ofProperties("https")
            .or(() -> PROCESS.variable("https_proxy").flatMap(PROCESS::parse))
            .filter(ForwardProxy::hasLogin)
            .isPresent()) {
      System.setProperty(TUNNEL_SCHEMES, "");
    }
  }

  /**
   * Metadata servers must be reached directly: through a proxy, they would return the credentials
   * of the proxy's machine.
   */
  public static boolean isMetadataServer(String host) {
    return METADATA.contains(host, 0);
  }

  public Optional<ForwardProxy> find(URI target) {
    return target.getHost() == null
        ? Optional.empty()
        : find(target.getScheme(), target.getHost(), target.getPort());
  }

  /**
   * Returns the proxy to use, or empty for a direct connection. Requests to a loopback address
   * never go to a proxy on another machine.
   *
   * @param port -1 for the scheme's default port
   */
  public Optional<ForwardProxy> find(String scheme, String host, int port) {
    String kind = scheme.toLowerCase(Locale.ROOT);
    int number = port >= 0 ? port : defaultPort(kind);
    if (isMetadataServer(host)
        || HostList.parse(property("http.nonProxyHosts"), false).contains(host, number)) {
      return Optional.empty();
    }
    HostList excluded = HostList.parse(variable("no_proxy").map(environment::get).orElse(""), true);
    return ofProperties(kind)
        .or(() -> excluded.contains(host, number) ? Optional.empty() : ofEnvironment(kind))
        .filter(it -> !LOOPBACK.contains(host, 0) || LOOPBACK.contains(it.host(), 0));
  }

  private static int defaultPort(String scheme) {
    return scheme.equals("https") ? 443 : 80;
  }

  private Optional<ForwardProxy> ofProperties(String scheme) {
    String host = property(scheme + ".proxyHost").strip();
    String port = property(scheme + ".proxyPort").strip();
    return host.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ForwardProxy(
                HostList.bare(host),
                port.matches("\\d{1,5}") ? Integer.parseInt(port) : defaultPort(scheme),
                property(scheme + ".proxyUser"),
                property(scheme + ".proxyPassword"),
                scheme + ".proxyHost"));
  }

  private String property(String name) {
    return properties.get().getProperty(name, "");
  }

  /** An invalid variable is ignored with a warning, because it may be meant for other programs. */
  private Optional<ForwardProxy> ofEnvironment(String scheme) {
    Optional<String> name = variable(scheme + "_proxy");
    Optional<ForwardProxy> proxy = name.flatMap(this::parse);
    if (name.isPresent() && proxy.isEmpty() && reported.add(name.get())) {
      LoggerFactory.getLogger(Proxies.class)
          .warn("{} is ignored: it must be http://[user:password@]host[:port]", name.get());
    }
    return proxy;
  }

  /** As in the AWS SDK, https:// in HTTP_PROXY names a plain proxy. Ignoring it would bypass it. */
  private Optional<ForwardProxy> parse(String variable) {
    String url = environment.getOrDefault(variable, "").strip();
    return ForwardProxy.parse(
        variable.equalsIgnoreCase("http_proxy") ? url.replaceFirst("^https:", "http:") : url,
        variable);
  }

  /**
   * Returns the variable's name in the case in which it is set. As in curl, lower case takes
   * precedence.
   */
  private Optional<String> variable(String name) {
    return Stream.of(name, name.toUpperCase(Locale.ROOT))
        .filter(it -> !environment.getOrDefault(it, "").isBlank())
        .findFirst();
  }
}
