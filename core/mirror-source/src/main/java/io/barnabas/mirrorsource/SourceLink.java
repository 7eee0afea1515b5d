package io.barnabas.mirrorsource;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.NodeIdentity;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.replication.CopyLimit;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;

/**
 * The connection settings for a source cluster.
 *
 * @param clusterId the expected cluster id; empty before the first contact
 * @param limit this broker's rate limiter, set to {@code bytesPerSecond}
 */
public record SourceLink(
    String name,
    List<InetSocketAddress> bootstrap,
    Transport transport,
    String clusterId,
    int timeoutMs,
    CopyLimit limit,
    long bytesPerSecond) {
  RequestChannel open(Shard shard, InetSocketAddress address) {
    return new RequestChannel(
        shard,
        transport,
        address,
        ChannelSettings.of("barnabas-mirror-" + name),
        () -> clusterId.isEmpty() ? null : new NodeIdentity(clusterId, NodeIdentity.ANY_NODE));
  }

  /** Formats a failure for the operator. */
  static String describe(InetSocketAddress address, Throwable failure) {
    return "source broker %s:%d: %s"
        .formatted(address.getHostString(), address.getPort(), messageOf(failure));
  }

  /** As {@link #describe}, with the likely cause if a source that was never reached hangs up. */
  String explain(InetSocketAddress address, Throwable failure) {
    boolean hasHungUp = RequestChannel.isHangUp(Stages.causeOf(failure));
    return describe(address, failure)
        + (hasHungUp && clusterId.isEmpty()
            ? ". The source may need TLS or SASL: check security.protocol in the link's settings"
            : "");
  }

  static String messageOf(Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    return Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
  }
}
