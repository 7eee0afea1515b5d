package io.barnabas.console.connect;

import io.barnabas.console.outgoing.Url;
import java.util.List;

/**
 * Where the operator says that a Connect cluster's REST API is.
 *
 * @param url without credentials or a slash at its end; those of several workers have commas
 * @param authorization the header for the first one's credentials, empty for none
 * @param servers each worker in full
 */
public record ConnectAddress(String url, String authorization, List<Url> servers) {
  /**
   * @deprecated use the canonical constructor
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public ConnectAddress(String url, String authorization) {
    this(url, authorization, Url.parseServers(url));
  }

  /**
   * Reads {@code http(s)://[user:password@]host[:port][/path][#certificate=...]}, or several with
   * commas between them.
   *
   * @throws IllegalArgumentException if it is something else; the message does not repeat it
   */
  public static ConnectAddress parse(String text) {
    List<Url> servers = Url.parseServers(text);
    return new ConnectAddress(Url.shown(servers), servers.getFirst().authorization(), servers);
  }

  @Override
  public String toString() {
    return url;
  }
}
