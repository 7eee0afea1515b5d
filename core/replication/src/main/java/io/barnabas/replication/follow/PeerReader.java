package io.barnabas.replication.follow;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.protocol.channel.Fetches;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.ReplicaState;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.replication.Brokers;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.Permits;
import io.barnabas.replication.Reader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends one-off fetches to one broker for a shard's repairs. Only one response is fetched and
 * processed at a time, so repairs take turns and their memory use does not add up.
 */
final class PeerReader {
  private static final int IDLE_MS = 5_000;

  private final Shard shard;
  private final Transport transport;
  private final Brokers brokers;
  private final FetchSettings settings;
  private final int peer;
  private final Permits turns;
  private final Task idle;
  private @Nullable RequestChannel channel;

  PeerReader(Shard shard, Transport transport, Brokers brokers, FetchSettings settings, int peer) {
    this.shard = shard;
    this.transport = transport;
    this.brokers = brokers;
    this.settings = settings;
    this.peer = peer;
    turns = new Permits(shard, 1);
    idle = new Tasks(shard).timer("repair disconnect", this::disconnect);
  }

  <T> CompletionStage<T> read(
      Reader reader, FetchPartition wanted, Function<PartitionData, CompletionStage<T>> use) {
    return turns.run(
        () -> fetch(reader, wanted).thenCompose(use).whenComplete((_, _) -> idle.runIn(IDLE_MS)));
  }

  private void disconnect() {
    if (channel != null) {
      channel.close();
      channel = null;
    }
  }

  private CompletionStage<PartitionData> fetch(Reader reader, FetchPartition wanted) {
    idle.cancel();
    InetSocketAddress address = brokers.addressOf(peer);
    if (address == null || !brokers.isInService(peer)) {
      return CompletableFuture.failedStage(new IOException("broker " + peer + " is fenced"));
    }
    if (reader.isFollower() && reader.brokerEpoch() == Brokers.NO_EPOCH) {
      return CompletableFuture.failedStage(new IOException("this broker is not registered"));
    }
    if (channel == null || !channel.address().equals(address)) {
      disconnect();
      channel =
          brokers
              .channelTo(peer, address, shard, transport)
              .reconnectWhenSilent(IDLE_MS, settings.timeoutMs(), _ -> {});
    }
    FetchRequest request =
        Fetches.of(wanted.key().topicId(), "", wanted.upTo(settings.partitionMaxBytes()).toWire())
            .replicaState(
                new ReplicaState().replicaId(reader.brokerId()).replicaEpoch(reader.brokerEpoch()))
            .maxBytes(settings.maxBytes());
    return channel
        .ask(request, FetchResponse.class, settings.timeoutMs())
        .thenApply(response -> response.responses().getFirst().partitions().getFirst());
  }
}
