package io.barnabas.broker.peer;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.replication.Brokers;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the brokers that lead what this one does not. Each shard has connections of its own; answers
 * come in order, so what may take long needs another instance. Any shard may ask.
 */
public final class OtherBrokers {
  /** Kafka's {@code request.timeout.ms}, which brokers use among themselves too. */
  private static final long ANSWER_TIMEOUT_MS = 30_000;

  /** A request that writes to a replicated log rarely takes longer. */
  private static final long USUAL_ANSWER_MS = 5_000;

  private final Supplier<ClusterImage> image;
  private final Transport transport;
  private final Brokers brokers;
  private final List<? extends Shard> shards;

  /** Of each shard, by its index. */
  private final List<Map<Integer, RequestChannel>> channels;

  private long waitMs = ANSWER_TIMEOUT_MS;

  /**
   * Not connected yet.
   *
   * @param shards in the order of their indexes
   */
  public OtherBrokers(
      BrokerConfig config,
      List<? extends Shard> shards,
      Transport transport,
      Supplier<ClusterImage> image) {
    this.image = image;
    this.transport = transport;
    this.brokers = new ImageBrokers(config.nodeId(), config.interBrokerListener(), image);
    this.shards = List.copyOf(shards);
    this.channels =
        shards.stream().<Map<Integer, RequestChannel>>map(_ -> new HashMap<>()).toList();
  }

  /**
   * Declares that the askers repeat a failed request without harm, so that a silent connection may
   * be given up before the request times out. Call this before the first request.
   */
  public OtherBrokers forRepeatableRequests() {
    waitMs = USUAL_ANSWER_MS;
    return this;
  }

  /** The broker that leads a partition; empty where it is this one, or none. */
  public OptionalInt leaderOf(TopicPartition partition) {
    PartitionImage found =
        image.get().topics().findPartition(partition.topic(), partition.partition());
    return found == null
            || found.leader() == PartitionImage.NO_LEADER
            || found.leader() == brokers.self()
        ? OptionalInt.empty()
        : OptionalInt.of(found.leader());
  }

  /**
   * Asks a broker; the answer comes back on the asking shard. Fails with a {@link RefusedException}
   * of NETWORK_EXCEPTION when there is none; the request may have been worked on all the same.
   */
  public <R extends Message> CompletionStage<R> ask(
      Shard asker, int broker, Message request, Class<R> answerType) {
    RequestChannel channel = channel(asker, broker);
    return channel == null
        ? unanswered(broker, "it is not registered")
        : channel
            .ask(request, answerType, ANSWER_TIMEOUT_MS)
            .exceptionallyCompose(recovery(failure -> unanswered(broker, failure.toString())));
  }

  private static <R> CompletionStage<R> unanswered(int broker, String why) {
    return CompletableFuture.failedStage(
        new RefusedException(
            ErrorCode.NETWORK_EXCEPTION, "Broker " + broker + " does not respond: " + why));
  }

  /** The address may be another one since the last question. */
  private @Nullable RequestChannel channel(Shard asker, int broker) {
    Map<Integer, RequestChannel> own = channels.get(asker.index());
    InetSocketAddress address = brokers.addressOf(broker);
    RequestChannel channel = own.get(broker);
    if (channel != null && !channel.address().equals(address)) {
      own.remove(broker);
      channel.close();
      channel = null;
    }
    if (channel == null && address != null) {
      channel =
          brokers
              .channelTo(broker, address, asker, transport)
              .reconnectWhenSilent(waitMs, ANSWER_TIMEOUT_MS, _ -> {});
      own.put(broker, channel);
    }
    return channel;
  }

  /** Fails what waits for brokers that were fenced, so that it is asked of their successors. */
  @SuppressWarnings("ReferenceEquality") // images share what has not changed
  public void onImage(ClusterImage before, ClusterImage after) {
    if (before.brokers() == after.brokers()) {
      return;
    }
    for (BrokerRegistration was : before.brokers().values()) {
      BrokerRegistration now = after.brokers().get(was.id());
      if (!was.isFenced() && (now == null || now.isFenced())) {
        shards.forEach(shard -> shard.execute(() -> disconnect(shard, was.id())));
      }
    }
  }

  private void disconnect(Shard shard, int broker) {
    RequestChannel channel = channels.get(shard.index()).remove(broker);
    if (channel != null) {
      channel.close();
    }
  }

  /** Closes the connections; questions without an answer fail. */
  public void close() {
    for (Shard shard : shards) {
      shard.execute(
          () -> {
            Map<Integer, RequestChannel> own = channels.get(shard.index());
            List<RequestChannel> open = List.copyOf(own.values());
            own.clear();
            open.forEach(RequestChannel::close);
          });
    }
  }
}
