package io.barnabas.security.tls;

import io.barnabas.environment.Transport;
import java.util.function.Supplier;

/** A plaintext transport that can add TLS to its connections. */
public interface TlsCapableTransport extends Transport {
  /**
   * Returns this transport with TLS. Settings and files are reloaded when they change.
   *
   * @throws InvalidTlsException if a key or certificate can't be read
   */
  Transport withTls(Supplier<TlsSettings> settings);
}
