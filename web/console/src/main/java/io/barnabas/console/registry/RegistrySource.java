package io.barnabas.console.registry;

import io.barnabas.console.connect.ConnectAddress;
import io.barnabas.console.outgoing.Url;
import io.barnabas.schema.SchemaCatalog;
import java.util.List;

/** The location of a cluster's schema registry. */
public sealed interface RegistrySource {
  /** The registry of this process. */
  record Own(SchemaCatalog catalog) implements RegistrySource {}

  /** An external registry with Confluent's API. */
  record Outside(List<Url> servers) implements RegistrySource {
    /**
     * Parses the same format as {@link ConnectAddress#parse}.
     *
     * @throws IllegalArgumentException if the text is malformed; the message does not quote the
     *     text
     */
    public static Outside parse(String text) {
      return new Outside(Url.parseServers(text));
    }

    @Override
    public String toString() {
      return new ConnectAddress(servers).toString();
    }
  }
}
