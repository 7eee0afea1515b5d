package io.barnabas.console.remote;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import java.util.function.Supplier;

/**
 * Says how another cluster is reached.
 *
 * @param where what visitors see of it
 * @param settings of a client; asked for each one, as brokers may have to be looked up
 */
public record ClusterAddress(String name, String where, Supplier<ClientProperties> settings) {
  /** The name becomes a part of paths and of file names. */
  public ClusterAddress {
    if (!name.matches("\\w[\\w.-]{0,59}")) {
      throw new ClientException(
          "'"
              + name
              + "' is not a valid cluster name: use up to 60 letters, digits, dots and dashes");
    }
  }
}
