package io.barnabas.replication;

import io.barnabas.environment.Connection;
import io.barnabas.environment.Internal;

/** Identifies one fetch request, and the connection that it came on. */
@Internal
public final class FetchOrigin {
  private final Connection connection;

  public FetchOrigin(Connection connection) {
    this.connection = connection;
  }

  /** Whether this is a later request than one that was seen before, on the same connection. */
  @SuppressWarnings("ReferenceEquality")
  boolean follows(FetchOrigin earlier) {
    return this != earlier && connection == earlier.connection;
  }
}
