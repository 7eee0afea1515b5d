package io.barnabas.client;

import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.network.Connections;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SimulatedNetwork;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A client and a broker in one simulated world. The broker leads both partitions of each topic that
 * anybody names; all but versions and metadata is answered by a script.
 */
public final class SimulatedBroker implements FrameHandler {
  public static final int NODE_ID = 1;
  private static final int PORT = 9092;

  private final SimulatedWorld world = new SimulatedWorld(7);
  private final SimulatedProcess client = world.start(world.newVolume(Path.of("/here")), 1);
  private final SimulatedProcess server = world.start(world.newVolume(Path.of("/there")), 1);
  private final Function<Message, Optional<Message>> script;
  private final Retries retries = new Retries(shard(), 10, 100);
  private final Brokers brokers;
  private String known = "";
  private int partitionCount = 2;

  /**
   * @param script answers a request; nothing if there is to be no answer
   */
  public SimulatedBroker(Function<Message, Optional<Message>> script) {
    this.script = script;
    this.brokers =
        new Brokers(
            ClientConfig.of("127.0.0.1:" + PORT, "test"),
            new Connections(shard(), client.transport(), ChannelSettings.of("test")));
    server.transport().listen(SimulatedNetwork.address(PORT), _ -> this);
    pass(100);
  }

  /** The one topic that is asked for by its id. */
  public SimulatedBroker knowing(String topic) {
    known = topic;
    return this;
  }

  public void setPartitionCount(int count) {
    partitionCount = count;
  }

  /** The client's. */
  public Shard shard() {
    return client.shards().getFirst();
  }

  public Brokers brokers() {
    return brokers;
  }

  public Retries retries() {
    return retries;
  }

  public Topics newTopics() {
    return new Topics(shard(), brokers, retries, false, 300_000);
  }

  /** Has the client do something, and lets some time pass. */
  public void run(Runnable task, int milliseconds) {
    shard().execute(task);
    pass(milliseconds);
  }

  public void pass(int milliseconds) {
    world.runFor(milliseconds * 1_000_000L);
  }

  @Override
  public void onFrame(Exchange exchange) {
    ByteBuffer bytes = exchange.frame();
    RequestFrame frame =
        RequestFrame.read(ByteBuffer.allocate(bytes.remaining()).put(bytes).flip());
    Message request = frame.readBody();
    Optional<Message> answer =
        switch (request) {
          case ApiVersionsRequest _ -> Optional.of(versions());
          case MetadataRequest asked -> Optional.of(metadata(asked));
          default -> script.apply(request);
        };
    ApiKey api = ApiKey.forId(frame.apiKeyId());
    answer.ifPresentOrElse(
        body ->
            exchange.respond(
                ResponseFrame.encode(frame.correlationId(), api, frame.version(), body)),
        exchange::complete);
  }

  private static ApiVersionsResponse versions() {
    return new ApiVersionsResponse()
        .apiKeys(
            Arrays.stream(ApiKey.values())
                .map(
                    api ->
                        new ApiVersionsResponse.ApiVersion()
                            .apiKey(api.id())
                            .minVersion(api.lowestVersion())
                            .maxVersion(api.highestVersion()))
                .toList());
  }

  private MetadataResponse metadata(MetadataRequest request) {
    return new MetadataResponse()
        .controllerId(NODE_ID)
        .brokers(List.of(new MetadataResponseBroker().nodeId(NODE_ID).host("127.0.0.1").port(PORT)))
        .topics(
            request.topics().stream()
                .map(topic -> topic(topic.name() == null ? known : topic.name()))
                .toList());
  }

  private MetadataResponseTopic topic(String name) {
    return new MetadataResponseTopic()
        .name(name)
        .topicId(idOf(name))
        .partitions(
            IntStream.range(0, partitionCount)
                .mapToObj(
                    index ->
                        new MetadataResponsePartition().partitionIndex(index).leaderId(NODE_ID))
                .toList());
  }

  public static Uuid idOf(String topic) {
    return new Uuid(1, topic.hashCode());
  }

  @Override
  public void onClosed() {}
}
