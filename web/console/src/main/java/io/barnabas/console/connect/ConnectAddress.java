package io.barnabas.console.connect;

import static java.util.stream.Collectors.joining;

import io.barnabas.console.outgoing.Url;
import io.barnabas.http.Credentials;
import java.util.ArrayList;
import java.util.List;

/**
 * The configured address of a Connect cluster's REST API.
 *
 * @param url the workers' comma-separated URLs, without credentials or a trailing slash
 * @param authorization the workers' comma-separated Authorization headers; empty for a worker
 *     without credentials
 */
public record ConnectAddress(String url, String authorization) {
  /**
   * Parses a comma-separated list of {@code
   * http(s)://[user:password@]host[:port][/path][#certificate=...]}.
   *
   * @throws IllegalArgumentException if the text is malformed; the message does not quote the text
   */
  public static ConnectAddress parse(String text) {
    List<Url> servers = Url.parseServers(text);
    return new ConnectAddress(
        servers.stream().map(Url::withCertificate).collect(joining(",")),
        servers.stream().map(Url::authorization).collect(joining(",")));
  }

  /** The URL of each worker, with its credentials. */
  public List<Url> servers() {
    List<Url> servers = new ArrayList<>(Url.parseServers(url));
    String[] headers = authorization.split(",", -1);
    for (int i = 0; i < Math.min(servers.size(), headers.length); i++) {
      if (Credentials.parse(headers[i]) instanceof Credentials.Basic(var user, var password)) {
        servers.set(i, servers.get(i).withLogin(user, password));
      }
    }
    return servers;
  }

  @Override
  public String toString() {
    return url.replaceAll("#[^,]*", "");
  }
}
