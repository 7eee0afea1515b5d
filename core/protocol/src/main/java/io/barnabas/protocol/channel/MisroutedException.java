package io.barnabas.protocol.channel;

import io.barnabas.environment.Internal;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An address leads to another node than the expected one. No request has been sent to it. */
@Internal
public final class MisroutedException extends IOException {
  private final @Nullable String foundClusterId;

  MisroutedException(NodeIdentity expected, @Nullable String foundClusterId) {
    super(
        "the address leads to %s and not to %s; check DNS, proxies and advertised.listeners"
            .formatted(
                foundClusterId == null ? "another node" : "cluster " + foundClusterId, expected));
    this.foundClusterId = foundClusterId;
  }

  /** Null where the other side has only said that it is not the expected one. */
  public @Nullable String foundClusterId() {
    return foundClusterId;
  }
}
