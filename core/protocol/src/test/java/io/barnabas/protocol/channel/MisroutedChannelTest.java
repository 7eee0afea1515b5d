package io.barnabas.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Exchange;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.ApiVersionsResponse.ApiVersion;
import io.barnabas.protocol.message.HeartbeatRequest;
import io.barnabas.protocol.message.HeartbeatResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.simulated.SimulatedNetwork;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The address leads to node 1 of the cluster "here". */
class MisroutedChannelTest {
  private final SimulatedWorld world = new SimulatedWorld(7);
  private final List<String> events = new ArrayList<>();
  private int port = 9092;

  private final class Server implements FrameHandler {
    private final int highestApiVersions;

    Server(int highestApiVersions) {
      this.highestApiVersions = highestApiVersions;
    }

    @Override
    public void onFrame(Exchange exchange) {
      RequestFrame frame = RequestFrame.read(exchange.frame());
      Message answer = answer(frame.readBody());
      exchange.respond(
          ResponseFrame.encode(frame.correlationId(), frame.apiKey(), frame.version(), answer));
    }

    private Message answer(Message request) {
      return switch (request) {
        case ApiVersionsRequest it when it.clusterId() == null -> versions();
        case ApiVersionsRequest it when it.clusterId().equals("here") && it.nodeId() == 1 ->
            versions();
        case ApiVersionsRequest _ -> versions().errorCode(ErrorCode.REBOOTSTRAP_REQUIRED.code());
        case MetadataRequest _ -> new MetadataResponse().clusterId("here");
        default -> {
          events.add("served");
          yield new HeartbeatResponse();
        }
      };
    }

    private ApiVersionsResponse versions() {
      return new ApiVersionsResponse()
          .apiKeys(
              List.of(
                  upTo(ApiKey.API_VERSIONS, highestApiVersions),
                  upTo(ApiKey.METADATA, 9),
                  upTo(ApiKey.HEARTBEAT, 2)));
    }

    private static ApiVersion upTo(ApiKey api, int highest) {
      return new ApiVersion().apiKey(api.id()).maxVersion((short) highest);
    }

    @Override
    public void onClosed() {}
  }

  private List<String> ask(int highestApiVersions, String clusterId, int nodeId) {
    events.clear();
    var address = SimulatedNetwork.address(port++);
    SimulatedProcess process = world.start(world.newVolume(Path.of("/" + port)), 1);
    process.transport().listen(address, _ -> new Server(highestApiVersions));
    Shard shard = process.shards().getFirst();
    NodeIdentity expected = new NodeIdentity(clusterId, nodeId);
    RequestChannel channel =
        new RequestChannel(
            shard, process.transport(), address, ChannelSettings.of("test"), () -> expected);
    shard.execute(
        () ->
            Stages.onFailure(
                channel.ask(new HeartbeatRequest(), HeartbeatResponse.class, 2_000),
                failure -> events.add(failure.getClass().getSimpleName())));
    world.runFor(5_000_000_000L);
    return events;
  }

  @Test
  void onlyTheExpectedNodeGetsARequest() {
    assertThat(ask(5, "here", 1)).containsExactly("served");
    assertThat(ask(5, "here", 2)).containsExactly("MisroutedException");
    assertThat(ask(5, "there", 1)).containsExactly("MisroutedException");
  }

  @Test
  void anOlderBrokerIsKnownByItsClusterId() {
    assertThat(ask(4, "here", 2)).containsExactly("served");
    assertThat(ask(4, "there", 1)).containsExactly("MisroutedException");
  }

  @Test
  void whereAnyNodeWillDoTheClusterStillCounts() {
    assertThat(ask(5, "here", NodeIdentity.ANY_NODE)).containsExactly("served");
    assertThat(ask(5, "there", NodeIdentity.ANY_NODE)).containsExactly("MisroutedException");
  }
}
