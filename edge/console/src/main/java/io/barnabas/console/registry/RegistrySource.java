package io.barnabas.console.registry;

import io.barnabas.console.connect.ConnectAddress;
import io.barnabas.console.outgoing.Url;
import io.barnabas.schema.SchemaCatalog;
import java.util.List;

/** Where the schemas of a cluster are. */
public sealed interface RegistrySource {
  /** The registry of this process. */
  record Own(SchemaCatalog catalog) implements RegistrySource {}

  /**
   * Any registry with Confluent's API.
   *
   * @param url without credentials or a slash at its end; those of several servers have commas
   * @param authorization the header for the first one's credentials, empty for none
   * @param servers each server in full
   */
  record Outside(String url, String authorization, List<Url> servers) implements RegistrySource {
    /**
     * @deprecated use the canonical constructor
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public Outside(String url, String authorization) {
      this(url, authorization, Url.parseServers(url));
    }

    /**
     * Reads what {@link ConnectAddress#parse} reads.
     *
     * @throws IllegalArgumentException if it is something else; the message does not repeat it
     */
    public static Outside parse(String text) {
      ConnectAddress address = ConnectAddress.parse(text);
      return new Outside(address.url(), address.authorization(), address.servers());
    }

    @Override
    public String toString() {
      return url;
    }
  }
}
