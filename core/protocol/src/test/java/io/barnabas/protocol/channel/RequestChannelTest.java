package io.barnabas.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Exchange;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.environment.Transport.Listening;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.HeartbeatRequest;
import io.barnabas.protocol.message.HeartbeatResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.simulated.SimulatedLink;
import io.barnabas.simulated.SimulatedNetwork;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestChannelTest {
  private static final int PORT = 9092;
  private static final long SECOND_NS = 1_000_000_000;
  private static final long TIMEOUT_MS = 2_000;

  private final SimulatedWorld world = new SimulatedWorld(7);
  private final SimulatedVolume here = world.newVolume(Path.of("/here"));
  private final SimulatedVolume there = world.newVolume(Path.of("/there"));
  private final SimulatedProcess client = world.start(here, 1);
  private final RequestChannel channel =
      new RequestChannel(
          client.shards().getFirst(),
          client.transport(),
          SimulatedNetwork.address(PORT),
          ChannelSettings.of("test"));
  private final List<Object> heard = new ArrayList<>();
  private SimulatedProcess server = world.start(there, 1);

  /** Answers a heartbeat with its generation as an error code; holds those of member "silent". */
  private static final class Server implements FrameHandler {
    @Override
    public void onFrame(Exchange exchange) {
      RequestFrame frame = RequestFrame.read(exchange.frame());
      switch (frame.readBody()) {
        case HeartbeatRequest heartbeat when heartbeat.memberId().equals("silent") -> {}
        case HeartbeatRequest heartbeat when heartbeat.memberId().equals("greedy") ->
            respond(exchange, frame, new HeartbeatResponse().throttleTimeMs(10_000));
        case HeartbeatRequest heartbeat ->
            respond(
                exchange,
                frame,
                new HeartbeatResponse().errorCode((short) heartbeat.generationId()));
        default -> respond(exchange, frame, versions());
      }
    }

    private static void respond(Exchange exchange, RequestFrame frame, Message body) {
      ApiKey api = ApiKey.forId(frame.apiKeyId());
      exchange.respond(ResponseFrame.encode(frame.correlationId(), api, frame.version(), body));
    }

    private static ApiVersionsResponse versions() {
      return new ApiVersionsResponse()
          .apiKeys(
              List.of(
                  version(ApiKey.API_VERSIONS, 0, 2),
                  version(ApiKey.HEARTBEAT, 0, 2),
                  version(ApiKey.LIST_GROUPS, 9_000, 9_001)));
    }

    private static ApiVersionsResponse.ApiVersion version(ApiKey api, int lowest, int highest) {
      return new ApiVersionsResponse.ApiVersion()
          .apiKey(api.id())
          .minVersion((short) lowest)
          .maxVersion((short) highest);
    }

    @Override
    public void onClosed() {}
  }

  private void listen() {
    server.transport().listen(SimulatedNetwork.address(PORT), _ -> new Server());
  }

  private void heartbeat(String member, int generation) {
    Message request = new HeartbeatRequest().memberId(member).generationId(generation);
    note(
        () ->
            channel
                .ask(request, HeartbeatResponse.class, TIMEOUT_MS)
                .thenApply(HeartbeatResponse::errorCode));
  }

  /** Asks on the channel's shard and notes what comes of it: a result, or the kind of failure. */
  private void note(Supplier<CompletionStage<?>> question) {
    client
        .shards()
        .getFirst()
        .execute(
            () ->
                question
                    .get()
                    .whenComplete(
                        (result, failure) ->
                            heard.add(failure == null ? result : rootOf(failure).getClass())));
  }

  private static Throwable rootOf(Throwable failure) {
    return failure.getCause() == null ? failure : failure.getCause();
  }

  private void pass(int seconds) {
    world.runFor(seconds * SECOND_NS);
  }

  @Test
  void aThrottledConnectionHasMoreTimeForRequestsInFlightAndNewOnes() {
    listen();
    heartbeat("greedy", 0);
    heartbeat("silent", 0);
    pass(1);
    heartbeat("silent", 0);
    pass(9);
    assertThat(heard).containsExactly((short) 0);
    pass(3);
    assertThat(heard).endsWith(RequestTimeoutException.class, RequestTimeoutException.class);
  }

  @Test
  void manyRequestsAreUnderWayAndAnsweredInOrder() {
    listen();
    IntStream.range(1, 200).forEach(i -> heartbeat("m", i));
    pass(5);
    assertThat(heard).isEqualTo(IntStream.range(1, 200).mapToObj(i -> (Object) (short) i).toList());
  }

  @Test
  void whoNeverAnswersCostsItsRequestsAndNoLaterOnes() {
    listen();
    heartbeat("silent", 1);
    heartbeat("behind", 2);
    pass(5);
    heartbeat("later", 3);
    pass(5);
    assertThat(heard)
        .containsExactly(RequestTimeoutException.class, RequestTimeoutException.class, (short) 3);
  }

  @Test
  void aNodeThatRestartsIsFoundAgain() {
    heartbeat("m", 1);
    pass(1);
    assertThat(heard).containsExactly(ConnectException.class);
    listen();
    heartbeat("m", 2);
    pass(1);
    heartbeat("silent", 3);
    pass(1);
    server.kill();
    pass(1);
    heartbeat("m", 4);
    pass(1);
    server = world.start(there, 1);
    listen();
    heartbeat("m", 5);
    pass(2);
    assertThat(heard)
        .containsExactly(
            ConnectException.class,
            (short) 2,
            ConnectException.class,
            ConnectException.class,
            (short) 5);
  }

  @Test
  void whatACutLinkHoldsBackEndsAtTheDeadline() {
    listen();
    heartbeat("m", 1);
    pass(1);
    SimulatedLink back = world.network().link(there, here);
    back.cut();
    heartbeat("m", 2);
    pass(1);
    assertThat(heard).hasSize(1);
    pass(2);
    heartbeat("m", 3);
    pass(3);
    back.heal();
    pass(1);
    heartbeat("m", 4);
    pass(12);
    assertThat(heard)
        .containsExactly(
            (short) 1, RequestTimeoutException.class, RequestTimeoutException.class, (short) 4);
  }

  @Test
  void anApiThatBothSidesDoNotShareIsRefusedHere() {
    listen();
    note(() -> channel.ask(new ListGroupsRequest(), ListGroupsResponse.class, TIMEOUT_MS));
    note(() -> channel.ask(new FindCoordinatorRequest(), ListGroupsResponse.class, TIMEOUT_MS));
    heartbeat("m", 1);
    pass(1);
    assertThat(heard).containsExactly(ProtocolException.class, ProtocolException.class, (short) 1);
  }

  @Test
  void aClosedChannelAnswersNobody() {
    listen();
    heartbeat("silent", 1);
    pass(1);
    client.shards().getFirst().execute(channel::close);
    heartbeat("m", 2);
    pass(1);
    assertThat(heard).containsExactly(ConnectException.class, ConnectException.class);
  }

  @Test
  void aLentAnswerIsReadableUntilItIsGivenBack() {
    listen();
    Message request = new HeartbeatRequest().memberId("m").generationId(5);
    note(
        () ->
            channel
                .borrow(request, HeartbeatResponse.class, TIMEOUT_MS)
                .thenApply(
                    answer -> {
                      short code = answer.message().errorCode();
                      answer.release().run();
                      return code;
                    }));
    pass(1);
    assertThat(heard).containsExactly((short) 5);
  }

  @Test
  void aForgottenConnectionEndsWithinASecondIfANewOneWorks() {
    channel.reconnectWhenSilent(0, TIMEOUT_MS, isReachable -> {});
    listen();
    heartbeat("m", 1);
    pass(1);
    world.network().link(here, there).forgetConnections();

    heartbeat("m", 2);
    pass(1);
    heartbeat("m", 3);
    pass(1);

    assertThat(heard).containsExactly((short) 1, RequestTimeoutException.class, (short) 3);
  }

  @Test
  void aConnectionThatWasForgottenWhileIdleDoesNotCostTheWholeWait() {
    channel.reconnectWhenSilent(TIMEOUT_MS, TIMEOUT_MS, isReachable -> {});
    listen();
    heartbeat("m", 1);
    pass(3);
    world.network().link(here, there).forgetConnections();

    heartbeat("m", 2);
    pass(1);

    assertThat(heard).containsExactly((short) 1, RequestTimeoutException.class);
  }

  @Test
  void aPausedPeerKeepsItsConnectionAndIsReportedUntilItResponds() {
    channel.reconnectWhenSilent(0, TIMEOUT_MS, heard::add);
    listen();
    heartbeat("m", 1);
    pass(1);
    server.pause(3 * SECOND_NS / 2);

    heartbeat("m", 2);
    pass(2);

    assertThat(heard).containsExactly((short) 1, false, true, (short) 2);
  }

  /** Each connection costs a busy peer a TLS handshake, which makes it slower still. */
  @Test
  void aSlowPeerThatHasAcceptedAProbeGetsNoFurtherOnes() {
    channel.reconnectWhenSilent(0, TIMEOUT_MS, isReachable -> {});
    listen();
    pass(1);
    server.pause(8 * SECOND_NS);

    note(
        () ->
            channel
                .ask(new HeartbeatRequest().generationId(1), HeartbeatResponse.class, 30_000)
                .thenApply(HeartbeatResponse::errorCode));
    pass(9);

    assertThat(heard).containsExactly((short) 1);
    assertThat(world.network().acceptedConnections()).isEqualTo(2);
  }

  @Test
  void aResponseThatIsStillArrivingIsNoSilence() {
    Transport trickling =
        new Transport() {
          @Override
          public CompletionStage<Listening> listen(
              InetSocketAddress address, ConnectionAcceptor acceptor) {
            return client.transport().listen(address, acceptor);
          }

          @Override
          public OutboundConnection connect(
              Shard shard, InetSocketAddress address, OutboundConnection.AnswerHandler handler) {
            return new Trickling(client.transport().connect(shard, address, handler), world);
          }
        };
    RequestChannel slow =
        new RequestChannel(
                client.shards().getFirst(),
                trickling,
                SimulatedNetwork.address(PORT),
                ChannelSettings.of("test"))
            .reconnectWhenSilent(0, TIMEOUT_MS, heard::add);
    listen();

    note(
        () -> slow.ask(new HeartbeatRequest().memberId("silent"), HeartbeatResponse.class, 30_000));
    pass(20);

    assertThat(heard).isEmpty();
  }

  /** Seems to receive bytes all the time. */
  private record Trickling(OutboundConnection connection, SimulatedWorld world)
      implements OutboundConnection {
    @Override
    public void send(Outbound frame) {
      connection.send(frame);
    }

    @Override
    public void close() {
      connection.close();
    }

    @Override
    public long reads() {
      return world.nowNs();
    }
  }
}
