package io.barnabas.console.web;

import io.barnabas.network.tls.TlsContext;
import java.util.Optional;

/** Where a web server listens. */
public interface Endpoint {
  String host();

  int port();

  /** Whether one of the next ports will do, if that one is taken. */
  boolean anyPort();

  /** Empty for plain HTTP. */
  Optional<TlsContext> tls();
}
