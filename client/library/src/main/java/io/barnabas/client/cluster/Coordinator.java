package io.barnabas.client.cluster;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.metadata.Node;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.client.network.Connections;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Asks the broker that coordinates one group, or one transactional id, and finds out again when it
 * has moved. One shard.
 *
 * <p>Internal: applications have no use for it.
 */
public final class Coordinator {
  /** From version 4 on keys come in batches; there is one key here. */
  private static final short FIND_CEILING = 3;

  private final Brokers brokers;
  private final Connections connections;
  private final Kind kind;
  private final String key;
  private @Nullable CompletionStage<Node> node;

  /** What is coordinated. */
  public enum Kind {
    GROUP(0),
    TRANSACTION(1);

    private final byte keyType;

    Kind(int keyType) {
      this.keyType = (byte) keyType;
    }
  }

  /**
   * @param connections that only this one uses, where it may be kept waiting
   */
  public Coordinator(Brokers brokers, Connections connections, Kind kind, String key) {
    this.brokers = brokers;
    this.connections = connections;
    this.kind = kind;
    this.key = key;
  }

  /**
   * Asks once. The stage fails with a {@link ServerErrorException} if the answer is an error.
   *
   * @param timeoutMs how long the answer may take
   * @param errorOf the code in an answer
   */
  public <R extends Message> CompletionStage<R> ask(
      Message request,
      short highestVersion,
      Class<R> answerType,
      long timeoutMs,
      ToIntFunction<? super R> errorOf) {
    return attempt(
        broker ->
            connections
                .ask(broker.address(), request, highestVersion, answerType, timeoutMs)
                .thenApply(
                    response -> {
                      check(request, (short) errorOf.applyAsInt(response));
                      return response;
                    }));
  }

  /** Asks once, in the newest version, and waits for {@code request.timeout.ms}. */
  public <R extends Message> CompletionStage<R> askChecked(
      Message request, Class<R> answerType, ToIntFunction<? super R> errorOf) {
    int timeoutMs = brokers.config().requestTimeoutMs();
    return ask(request, request.highestVersion(), answerType, timeoutMs, errorOf);
  }

  /**
   * Asks once, and reads the answer.
   *
   * @param reading throws a {@link ServerErrorException} if the answer is an error
   */
  public <R extends Message, V> CompletionStage<V> ask(
      Message request, Class<R> answerType, BiFunction<Node, R, V> reading) {
    return attempt(
        broker ->
            connections
                .ask(broker.address(), request, answerType, brokers.config().requestTimeoutMs())
                .thenApply(response -> reading.apply(broker, response)));
  }

  /** Whether the coordinator has an API. */
  public CompletionStage<Boolean> serves(ApiKey api) {
    return attempt(
        broker -> connections.serves(broker.address(), api, brokers.config().requestTimeoutMs()));
  }

  /**
   * Finding the coordinator has already needed DESCRIBE, so a denial here is about another
   * operation.
   */
  private void check(Message request, short code) {
    ServerErrorException.check(
        code,
        switch (ServerErrorException.codeOf(code)) {
          case GROUP_AUTHORIZATION_FAILED ->
              ServerErrorException.explain(
                  code,
                  request.apiKey() == ApiKey.DELETE_GROUPS.id()
                          || request.apiKey() == ApiKey.OFFSET_DELETE.id()
                      ? "DELETE"
                      : "READ",
                  kind == Kind.GROUP ? "the group " + key : "the group");
          case TRANSACTIONAL_ID_AUTHORIZATION_FAILED ->
              ServerErrorException.explain(
                  code,
                  "WRITE",
                  kind == Kind.GROUP ? "the transactional id" : "the transactional id " + key);
          case TOPIC_AUTHORIZATION_FAILED ->
              request.apiKey() == ApiKey.CONSUMER_GROUP_HEARTBEAT.id()
                      || request.apiKey() == ApiKey.SHARE_GROUP_HEARTBEAT.id()
                  ? ServerErrorException.explain(code, "DESCRIBE", "a subscribed topic")
                  : null;
          default -> null;
        });
  }

  private <V> CompletionStage<V> attempt(Function<Node, CompletionStage<V>> work) {
    return find()
        .thenCompose(work)
        .exceptionally(
            failure -> {
              throw noted(ClientException.of(failure));
            });
  }

  private ClientException noted(ClientException failure) {
    if (failure instanceof ConnectionException
        || (failure instanceof ServerErrorException refusal
            && (refusal.code() == ErrorCode.NOT_COORDINATOR
                || refusal.code() == ErrorCode.COORDINATOR_NOT_AVAILABLE))) {
      node = null;
    }
    return failure;
  }

  private CompletionStage<Node> find() {
    CompletionStage<Node> known = node;
    if (known == null) {
      known =
          brokers
              .askAny(
                  new FindCoordinatorRequest().key(key).keyType(kind.keyType),
                  FIND_CEILING,
                  FindCoordinatorResponse.class)
              .thenApply(
                  response -> {
                    ServerErrorException.check(response.errorCode(), response.errorMessage());
                    return new Node(
                        response.nodeId(),
                        new BrokerAddress(response.host(), response.port()),
                        null);
                  });
      node = known;
      Stages.whenDone(known, (ignored, failure) -> node = failure == null ? node : null);
    }
    return known;
  }

  /** Closes its connections. */
  public void close() {
    connections.close();
  }
}
