package io.barnabas.protocol.channel;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when an address leads to an unexpected node. No request has been sent to that node. */
public final class MisroutedException extends IOException {
  private final @Nullable String foundClusterId;

  MisroutedException(NodeIdentity expected, @Nullable String foundClusterId) {
    super(
        "the address leads to %s and not to %s; check DNS, proxies and advertised.listeners"
            .formatted(
                foundClusterId == null ? "another node" : "cluster " + foundClusterId, expected));
    this.foundClusterId = foundClusterId;
  }

  /** Returns null if the peer reported only that it is not the expected node. */
  public @Nullable String foundClusterId() {
    return foundClusterId;
  }
}
