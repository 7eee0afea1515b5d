package io.barnabas.console.registry;

import io.barnabas.console.connect.ConnectAddress;
import io.barnabas.console.outgoing.Url;
import io.barnabas.schema.SchemaCatalog;
import java.util.List;

/** The location of a cluster's schema registry. */
public sealed interface RegistrySource {
  /** The registry of this process. */
  record Own(SchemaCatalog catalog) implements RegistrySource {}

  /**
   * An external registry with Confluent's API.
   *
   * @param url the servers' comma-separated URLs, without credentials or a trailing slash
   * @param authorization the servers' comma-separated Authorization headers; empty for a server
   *     without credentials
   */
  record Outside(String url, String authorization) implements RegistrySource {
    /**
     * Parses the same format as {@link ConnectAddress#parse}.
     *
     * @throws IllegalArgumentException if the text is malformed; the message does not quote the
     *     text
     */
    public static Outside parse(String text) {
      ConnectAddress address = ConnectAddress.parse(text);
      return new Outside(address.url(), address.authorization());
    }

    @Override
    public String toString() {
      return new ConnectAddress(url, authorization).toString();
    }

    List<Url> servers() {
      return new ConnectAddress(url, authorization).servers();
    }
  }
}
