package io.barnabas.broker.cluster;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats what a broker asks of the controller at its start while nobody answers, for as long as
 * {@code initial.broker.registration.timeout.ms} allows. To be used on one shard.
 */
final class Patience {
  private static final Logger log = LoggerFactory.getLogger(Patience.class);
  private static final long RETRY_MS = 100;
  private static final long MS_NS = 1_000_000;

  private final Shard shard;
  private final String controller;
  private final long endNs;
  private boolean hasComplained;

  /** Begins now. */
  static Patience of(BrokerConfig config, Shard shard) {
    return new Patience(
        shard, controllersOf(config), config.cluster().initialRegistrationTimeoutMs());
  }

  /** Their addresses, for the operator. */
  static String controllersOf(BrokerConfig config) {
    return config.cluster().controllers().stream()
        .map(address -> address.getHostString() + ":" + address.getPort())
        .collect(Collectors.joining(" or "));
  }

  private Patience(Shard shard, String controller, long timeoutMs) {
    this.shard = shard;
    this.controller = controller;
    this.endNs = shard.clock().monotonicNs() + timeoutMs * MS_NS;
  }

  /** Fails as the last try did, with {@link UnreachableControllerException} if nobody answered. */
  <R> CompletionStage<R> untilAnswered(Supplier<CompletionStage<R>> question) {
    return question.get().exceptionallyCompose(recovery(failure -> again(question, failure)));
  }

  private <R> CompletionStage<R> again(Supplier<CompletionStage<R>> question, Throwable failure) {
    boolean isUnreachable = failure instanceof IOException || failure instanceof NotLeaderException;
    boolean isTaken =
        failure instanceof RefusedException refusal
            && refusal.error() == ErrorCode.DUPLICATE_BROKER_REGISTRATION;
    if (!isUnreachable && !isTaken) {
      return CompletableFuture.failedStage(failure);
    }
    if (shard.clock().monotonicNs() >= endNs) {
      return CompletableFuture.failedStage(
          isUnreachable ? new UnreachableControllerException(controller, failure) : failure);
    }
    if (!hasComplained) {
      hasComplained = true;
      log.warn(
          "Broker registration with the controller at {} failed, retrying: {}",
          controller,
          failure.getMessage());
    }
    CompletableFuture<R> answer = new CompletableFuture<>();
    shard
        .timers()
        .schedule(
            RETRY_MS,
            () ->
                Stages.whenDone(
                    untilAnswered(question),
                    (result, last) -> {
                      if (last == null) {
                        answer.complete(result);
                      } else {
                        answer.completeExceptionally(last);
                      }
                    }));
    return answer;
  }
}
