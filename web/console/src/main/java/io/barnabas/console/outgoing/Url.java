package io.barnabas.console.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.IDN;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A configured server's URL. Error messages never quote it, because it may contain a password.
 *
 * @param scheme in lower case
 * @param user empty for none
 * @param host in lower case; an IPv6 address keeps its brackets
 * @param port -1 for the scheme's default port
 * @param path percent-encoded
 * @param query percent-encoded, with its question mark; empty for none
 * @param options the options after {@code #}, which are never sent to the server
 */
public record Url(
    String scheme,
    String user,
    String password,
    String host,
    int port,
    String path,
    String query,
    Map<String, String> options) {
  public static final String CERTIFICATE = "certificate";

  private static final int MAX_PORT = 65_535;

  /** RFC 3986, appendix B. {@link URI} refuses credentials and paths that are not fully encoded. */
  private static final Pattern FORM =
      Pattern.compile("(?s)([A-Za-z]+)://(?:([^/?#]*)@)?([^/?#]*)([^?#]*)([^#]*)#?(.*)");

  private static final Pattern NEEDS_ESCAPE =
      Pattern.compile("%(?!\\p{XDigit}{2})|[^\\w%.~!$&'()*+,;=:@/?-]");
  private static final Pattern NEXT_IN_LIST = Pattern.compile("(?i)\\s*,\\s*(?=https?://|$)");
  private static final String ENCODE = "percent-encode spaces and / ? # in a password";

  /**
   * Parses {@code scheme://[user:password@]host[:port][/path][?query][#options]}.
   *
   * @param plain the expected scheme, such as {@code http}; its TLS form, ending in s, is accepted
   *     too
   * @throws IllegalArgumentException if the URL is invalid
   */
  public static Url parse(String text, String plain) {
    Matcher form = FORM.matcher(text.strip());
    require(
        form.matches() && form.group(1).matches("(?i)" + plain + "s?"),
        "the URL must begin with %s:// or %<ss://".formatted(plain));
    String login = Objects.requireNonNullElse(form.group(2), "");
    require(
        (login + form.group(3) + form.group(4)).chars().noneMatch(Character::isWhitespace),
        "the URL must not contain white space; write a space as %20");
    URL server = serverOf(form.group(3));
    String[] account = login.split(":", 2);
    Url url =
        new Url(
            form.group(1).toLowerCase(Locale.ROOT),
            decode(account[0]),
            account.length > 1 ? decode(account[1]) : "",
            server.getHost(),
            server.getPort(),
            escape(form.group(4)),
            escape(form.group(5)),
            optionsOf(form.group(6)));
    url.checkCertificate();
    return url;
  }

  /**
   * Parses a comma-separated list of one API's server URLs, as Confluent's clients accept it.
   * Trailing slashes are removed.
   *
   * @throws IllegalArgumentException if the list is invalid
   */
  public static List<Url> parseServers(String text) {
    List<Url> urls = new ArrayList<>();
    for (String one : NEXT_IN_LIST.splitAsStream(text.strip()).toList()) {
      Url it = parse(one, "http");
      // An unescaped slash in a password would put the rest of it in the path, which is sent and
      // displayed.
      require(!it.path.contains("@"), ENCODE);
      require(
          !it.path.matches(".*(,|://).*"),
          "separate the URLs with commas, and begin each with http:// or https://");
      require(it.query.length() <= 1, "the URL of an API must have no query; " + ENCODE);
      require(
          Set.of(CERTIFICATE).containsAll(it.options.keySet()),
          "the only option allowed after # is certificate; " + ENCODE);
      String base = it.path.replaceAll("/+$", "");
      urls.add(new Url(it.scheme, it.user, it.password, it.host, it.port, base, "", it.options));
    }
    require(!urls.isEmpty(), "there is no address");
    return List.copyOf(urls);
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /** Unlike {@link URI}, {@link URL} finds the host and port in {@code schema_registry:8081}. */
  private static URL serverOf(String authority) {
    String problem =
        "the URL must have one host (a host name or an IP address, IPv6 in brackets), and at most"
            + " a port from 1 to 65535; "
            + ENCODE;
    try {
      String[] parts = authority.split(":", 2);
      parts[0] = IDN.toASCII(parts[0]).toLowerCase(Locale.ROOT);
      URL url = new URI("http://" + String.join(":", parts).replace("%25", "%")).toURL();
      require(
          url.getHost().matches("\\[.*|\\w[\\w.-]*")
              && url.getPort() != 0
              && url.getPort() <= MAX_PORT,
          problem);
      return url;
    } catch (URISyntaxException | MalformedURLException | IllegalArgumentException _) {
      throw new IllegalArgumentException(problem);
    }
  }

  private static String escape(String text) {
    return NEEDS_ESCAPE
        .matcher(text)
        .replaceAll(it -> URLEncoder.encode(it.group(), UTF_8).replace("+", "%20"));
  }

  /** Decodes percent escapes. Plus signs and stray percent signs are left unchanged. */
  public static String decode(String text) {
    return URLDecoder.decode(escape(text).replace("+", "%2B"), UTF_8);
  }

  /** Parses a query, and decodes it as {@link #decode} does. */
  public static Map<String, List<String>> parametersOf(String text) {
    return QueryStringDecoder.builder()
        .hasPath(false)
        .htmlQueryDecoding(false)
        .semicolonIsNormalChar(true)
        .build(escape(text))
        .parameters();
  }

  /** Parses the options after the {@code #}. The last value of a repeated option wins. */
  public static Map<String, String> optionsOf(String fragment) {
    return parametersOf(fragment).entrySet().stream()
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, it -> it.getValue().getLast()));
  }

  private void checkCertificate() {
    if (options.containsKey(CERTIFICATE)) {
      require(!scheme.equals("http"), "certificate= needs https://");
      require(
          TrustedCertificate.isOption(certificate()),
          "certificate= takes a SHA-256 fingerprint, or any");
      require(
          !certificate().equals(TrustedCertificate.ANY) || !hasLogin(),
          "a password is never sent to an unverified server; give certificate= a fingerprint");
    } else {
      require(
          !scheme.equals("https") || hasStandardHost(),
          "Java can't verify a certificate for a non-standard host name, such as one with an underscore; use another name, or add"
              + " #certificate= and the certificate's SHA-256 fingerprint");
    }
  }

  /** The {@code certificate} option; empty to use the JVM's trust store. */
  public String certificate() {
    return options.getOrDefault(CERTIFICATE, "");
  }

  private boolean hasLogin() {
    return !user.isEmpty() || !password.isEmpty();
  }

  /** The header for basic authentication; empty for none. */
  public String authorization() {
    return hasLogin()
        ? "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8))
        : "";
  }

  /** False for a host name that RFC 2396 forbids, such as one with an underscore. */
  boolean hasStandardHost() {
    return URI.create("//" + host).getHost() != null;
  }

  /** Returns {@code scheme://hostText[:port]}. */
  String origin(String hostText) {
    return scheme + "://" + hostText + (port < 0 ? "" : ":" + port);
  }

  /** Omits the credentials, query and options. */
  @Override
  public String toString() {
    return origin(host) + path;
  }
}
