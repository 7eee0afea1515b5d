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
   * @param authorization the header for each one's credentials, empty for none; with commas too
   */
  record Outside(String url, String authorization) implements RegistrySource {
    /**
     * Reads what {@link ConnectAddress#parse} reads.
     *
     * @throws IllegalArgumentException if it is something else; the message does not repeat it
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
