package io.barnabas.replication;

import io.barnabas.environment.Connection;

/** Identifies one fetch request, and the connection that it came on. */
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
