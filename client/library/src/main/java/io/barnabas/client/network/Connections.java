package io.barnabas.client.network;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/**
 * Keeps one connection to each broker that is asked, with many requests under way. A broker answers
 * them in order, so whoever waits for data, or for a group, needs connections of its own. One
 * shard.
 *
 * <p>Internal: applications have no use for it.
 */
public final class Connections {
  private final Shard shard;
  private final Transport transport;
  private final ChannelSettings settings;
  private final ExpectedNodes expected;
  private final Map<BrokerAddress, RequestChannel> channels = new HashMap<>();

  public Connections(Shard shard, Transport transport, ChannelSettings settings) {
    this(shard, transport, settings, new ExpectedNodes());
  }

  private Connections(
      Shard shard, Transport transport, ChannelSettings settings, ExpectedNodes expected) {
    this.expected = expected;
    this.shard = shard;
    this.transport = transport;
    this.settings = settings;
  }

  /** Others to the same brokers. */
  public Connections fresh() {
    return new Connections(shard, transport, settings, expected);
  }

  /** Others, to whichever nodes the addresses lead to. */
  public Connections unchecked() {
    return new Connections(shard, transport, settings);
  }

  /** Has new connections, also the {@link #fresh} ones, reach only this cluster's brokers. */
  public void expect(ClusterView cluster) {
    expected.learn(cluster);
  }

  /** Heeds {@code metadata.cluster.check.enable=false}. Any thread. */
  public void configure(ClientProperties properties) {
    if (!properties.flag("metadata.cluster.check.enable", true)) {
      expected.stopChecking();
    }
  }

  /**
   * Sends a request. The stage fails with a {@link ClientException} that says what is wrong.
   *
   * @param timeoutMs how long the answer may take
   */
  public <R extends Message> CompletionStage<R> ask(
      BrokerAddress broker, Message request, Class<R> answerType, long timeoutMs) {
    return ask(broker, request, api(request).highestVersion(), answerType, timeoutMs);
  }

  /** As above, in no higher version than the caller knows how to fill. */
  public <R extends Message> CompletionStage<R> ask(
      BrokerAddress broker,
      Message request,
      short highestVersion,
      Class<R> answerType,
      long timeoutMs) {
    return explained(
        api(request), broker, channel(broker).ask(request, highestVersion, answerType, timeoutMs));
  }

  /** The same, but failures say what is wrong. */
  private static <R> CompletionStage<R> explained(
      ApiKey api, BrokerAddress broker, CompletionStage<R> answer) {
    return ClientLoop.explained(answer, it -> ConnectionException.explain(api, broker, it));
  }

  /** Sends a request that is not answered; the stage completes when it has left. */
  public CompletionStage<Void> tell(
      BrokerAddress broker, Message request, short highestVersion, long timeoutMs) {
    return explained(
        api(request), broker, channel(broker).tell(request, highestVersion, timeoutMs));
  }

  /** Whether a broker has an API. Every broker answers version 0 of the question. */
  public CompletionStage<Boolean> serves(BrokerAddress broker, ApiKey api, long timeoutMs) {
    return ask(broker, new ApiVersionsRequest(), (short) 0, ApiVersionsResponse.class, timeoutMs)
        .thenApply(answer -> answer.apiKeys().stream().anyMatch(one -> one.apiKey() == api.id()));
  }

  private static ApiKey api(Message request) {
    return Objects.requireNonNull(ApiKey.forId(request.apiKey()), "not a request");
  }

  /** The host's name is looked up for each connection, as it may move. */
  private RequestChannel channel(BrokerAddress broker) {
    return channels.computeIfAbsent(
        broker,
        address ->
            new RequestChannel(
                shard,
                transport,
                InetSocketAddress.createUnresolved(address.host(), address.port()),
                settings,
                () -> expected.at(address)));
  }

  /** Closes them all; what has no answer fails. */
  public void close() {
    List<RequestChannel> open = List.copyOf(channels.values());
    channels.clear();
    open.forEach(RequestChannel::close);
  }
}
