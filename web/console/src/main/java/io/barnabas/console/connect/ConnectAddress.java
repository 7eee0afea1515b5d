package io.barnabas.console.connect;

import static java.util.stream.Collectors.joining;

import io.barnabas.console.outgoing.Url;
import java.util.List;

/**
 * The configured address of a Connect cluster's REST API.
 *
 * @param servers the URL of each worker, with its credentials
 */
public record ConnectAddress(List<Url> servers) {
  /**
   * Parses a comma-separated list of {@code
   * http(s)://[user:password@]host[:port][/path][#certificate=...]}.
   *
   * @throws IllegalArgumentException if the text is malformed; the message does not quote the text
   */
  public static ConnectAddress parse(String text) {
    return new ConnectAddress(Url.parseServers(text));
  }

  @Override
  public String toString() {
    return servers.stream().map(Url::toString).collect(joining(","));
  }
}
