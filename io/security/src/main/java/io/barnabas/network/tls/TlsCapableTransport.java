package io.barnabas.network.tls;

import io.barnabas.environment.Transport;
import java.util.function.Supplier;

/** A plaintext transport that can put TLS below its connections. */
public interface TlsCapableTransport extends Transport {
  /**
   * This transport with TLS. Settings and files that change are read again.
   *
   * @throws InvalidTlsException if a key or certificate can't be read
   */
  Transport withTls(Supplier<TlsSettings> settings);
}
