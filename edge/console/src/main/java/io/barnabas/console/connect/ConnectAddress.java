package io.barnabas.console.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Base64;

/**
 * Where the operator says that a Connect cluster's REST API is.
 *
 * @param url without credentials or a slash at its end
 * @param authorization the header for them, empty for none
 */
public record ConnectAddress(String url, String authorization) {
  /**
   * Reads {@code http(s)://[user:password@]host[:port][/path]}.
   *
   * @throws IllegalArgumentException if it is something else; the message does not repeat it
   */
  public static ConnectAddress parse(String text) {
    URI uri;
    try {
      uri = new URI(text.strip());
    } catch (URISyntaxException e) {
      throw invalid();
    }
    boolean isHttp =
        "http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme());
    if (!isHttp
        || uri.getHost() == null
        || uri.getPort() > 65_535
        || uri.getRawQuery() != null
        || uri.getRawFragment() != null) {
      throw invalid();
    }
    String url =
        uri.getScheme()
            + "://"
            + uri.getHost()
            + (uri.getPort() < 0 ? "" : ":" + uri.getPort())
            + uri.getRawPath().replaceAll("/+$", "");
    String login = uri.getUserInfo();
    return new ConnectAddress(
        url,
        login == null ? "" : "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
  }

  private static IllegalArgumentException invalid() {
    return new IllegalArgumentException(
        "expected one URL such as http://localhost:8083 or https://user:password@host:8083");
  }

  @Override
  public String toString() {
    return url;
  }
}
