package io.barnabas.console.connect;

import static java.util.stream.Collectors.joining;

import io.barnabas.console.outgoing.Url;
import io.barnabas.environment.Internal;
import io.barnabas.http.Credentials;
import java.util.ArrayList;
import java.util.List;

/**
 * Where the operator says that a Connect cluster's REST API is.
 *
 * @param url without credentials or a slash at its end; those of several workers have commas
 * @param authorization the header for each one's credentials, empty for none; with commas too
 */
public record ConnectAddress(String url, String authorization) {
  /**
   * Reads {@code http(s)://[user:password@]host[:port][/path][#certificate=...]}, or several with
   * commas between them.
   *
   * @throws IllegalArgumentException if it is something else; the message does not repeat it
   */
  public static ConnectAddress parse(String text) {
    List<Url> servers = Url.parseServers(text);
    return new ConnectAddress(
        servers.stream().map(Url::withCertificate).collect(joining(",")),
        servers.stream().map(Url::authorization).collect(joining(",")));
  }

  /** Each worker, with its credentials. */
  @Internal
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
