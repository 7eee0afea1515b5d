package io.barnabas.console.web;

import io.barnabas.network.tls.TlsContext;
import java.util.Optional;

/** Where a web server listens. */
public interface Endpoint {
  String host();

  int port();

  /** Whether to try the following ports if {@link #port} is in use. */
  boolean anyPort();

  /** Empty for plain HTTP. */
  Optional<TlsContext> tls();
}
