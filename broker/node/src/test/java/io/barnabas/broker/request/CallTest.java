package io.barnabas.broker.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.simulated.SimulatedWorld;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CallTest {
  private static final Principal ALICE = new Principal("User", "alice");

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final Shard shard = world.start(world.newVolume(Path.of("/disk")), 1).shards().getFirst();
  private final OneExchange exchange = new OneExchange();

  /** Sends one metadata request through a dispatcher to a handler. */
  private void dispatch(Consumer<Call<MetadataRequest>> handling) {
    ApiTable apis =
        new ApiTable(List.of(ServedApi.<MetadataRequest>of(ApiKey.METADATA, handling::accept)));
    new RequestDispatcher(apis, exchange, ALICE, new ShardMetrics(shard)).onFrame(exchange);
  }

  @Test
  void aHandlerThatThrowsEndsTheExchangeAndTheConnection() {
    dispatch(
        _ -> {
          throw new IllegalStateException("a defect");
        });

    assertThat(exchange.completed).isEqualTo(1);
    assertThat(exchange.closedBecause).contains("METADATA");
    assertThat(Defects.drain()).hasSize(1);
  }

  @Test
  void anAnswerThatFailsLaterEndsTheExchangeAndTheConnection() {
    CompletableFuture<MetadataResponse> answer = new CompletableFuture<>();
    dispatch(call -> call.answer(answer));
    assertThat(exchange.completed).isZero();

    answer.completeExceptionally(new IllegalStateException("a defect"));

    assertThat(exchange.completed).isEqualTo(1);
    assertThat(exchange.closedBecause).contains("METADATA");
    assertThat(Defects.drain()).hasSize(1);
  }

  @Test
  void anAnswerThatCanNotBeWrittenEndsTheExchangeAndTheConnection() {
    CompletableFuture<MetadataResponse> answer = new CompletableFuture<>();
    dispatch(call -> call.answer(answer));

    answer.complete(new MetadataResponse().brokers(null));

    assertThat(exchange.completed).isEqualTo(1);
    assertThat(exchange.closedBecause).contains("METADATA");
    assertThat(Defects.drain()).hasSize(1);
  }

  @Test
  void aHandlerAnswersOnce() {
    dispatch(call -> call.answer(new MetadataResponse()));

    assertThat(exchange.answered).isEqualTo(1);
    assertThat(exchange.closedBecause).isNull();
  }

  @Test
  void aHandlerIsToldWhoSentTheRequest() {
    CompletableFuture<Principal> told = new CompletableFuture<>();

    dispatch(call -> told.complete(call.principal()));

    assertThat(told).isCompletedWithValue(ALICE);
  }

  @Test
  void listingsTakeTurnsButNoneHoldsTheOthersUpForLong() {
    List<Call<ListGroupsRequest>> begun = new ArrayList<>();
    ApiTable apis =
        new ApiTable(List.of(ServedApi.<ListGroupsRequest>of(ApiKey.LIST_GROUPS, begun::add)));
    for (int i = 0; i < 3; i++) {
      OneExchange listing = new OneExchange();
      listing.request = new ListGroupsRequest();
      shard.execute(
          () ->
              new RequestDispatcher(apis, listing, ALICE, new ShardMetrics(shard))
                  .onFrame(listing));
    }
    world.runFor(100_000_000);
    assertThat(begun).hasSize(1);

    shard.execute(() -> begun.getFirst().answer(new ListGroupsResponse()));
    world.runFor(100_000_000);
    assertThat(begun).hasSize(2);

    world.runFor(1_000_000_000);
    assertThat(begun).hasSize(3);
  }

  @Test
  void theWaitingListingsOfAClosedConnectionAreDropped() {
    List<Call<ListGroupsRequest>> begun = new ArrayList<>();
    ApiTable apis =
        new ApiTable(List.of(ServedApi.<ListGroupsRequest>of(ApiKey.LIST_GROUPS, begun::add)));
    exchange.request = new ListGroupsRequest();
    var dispatcher = new RequestDispatcher(apis, exchange, ALICE, new ShardMetrics(shard));
    shard.execute(
        () -> {
          for (int i = 0; i < 3; i++) {
            dispatcher.onFrame(exchange);
          }
          dispatcher.onClosed();
          begun.getFirst().answer(new ListGroupsResponse());
        });
    world.runFor(100_000_000);

    assertThat(begun).hasSize(1);
    assertThat(exchange.completed).isEqualTo(2);
  }

  /** A connection with one exchange, which notes how both end. */
  private final class OneExchange implements Exchange, Connection {
    private Message request = new MetadataRequest().topics(List.of());
    private int answered;
    private int completed;
    private @Nullable String closedBecause;

    @Override
    public Connection connection() {
      return this;
    }

    @Override
    public ByteBuffer frame() {
      return WireClient.frame(1, request);
    }

    @Override
    public long receivedNs() {
      return 0;
    }

    @Override
    public void release() {}

    @Override
    public void respond(Outbound answer) {
      answered++;
    }

    @Override
    public void complete() {
      completed++;
    }

    @Override
    public long id() {
      return 1;
    }

    @Override
    public Shard shard() {
      return shard;
    }

    @Override
    public InetSocketAddress remoteAddress() {
      return new InetSocketAddress(1);
    }

    @Override
    public InetSocketAddress localAddress() {
      return new InetSocketAddress(2);
    }

    @Override
    public void closeWhenAnswered() {
      close("all is answered");
    }

    @Override
    public void close(String reason) {
      closedBecause = reason;
    }
  }
}
