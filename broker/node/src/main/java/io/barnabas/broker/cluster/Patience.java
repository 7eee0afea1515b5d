package io.barnabas.broker.cluster;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.net.InetSocketAddress;
import java.util.List;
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
public final class Patience {
  private static final Logger log = LoggerFactory.getLogger(Patience.class);
  private static final long RETRY_MS = 100;

  private final Shard shard;
  private final String controller;
  private final long timeoutMs;
  private boolean hasComplained;

  public static Patience of(BrokerConfig config, Shard shard) {
    return of(config, shard, describe(config.cluster().controllers()));
  }

  /**
   * Creates the wait for a controller.
   *
   * @param controllers how messages name the controllers that are tried
   */
  public static Patience of(BrokerConfig config, Shard shard, String controllers) {
    return new Patience(shard, controllers, config.cluster().initialRegistrationTimeoutMs());
  }

  /** Formats the addresses of controllers for a message. */
  public static String describe(List<InetSocketAddress> controllers) {
    return controllers.stream()
        .map(address -> address.getHostString() + ":" + address.getPort())
        .collect(Collectors.joining(" or "));
  }

  private Patience(Shard shard, String controller, long timeoutMs) {
    this.shard = shard;
    this.controller = controller;
    this.timeoutMs = timeoutMs;
  }

  /** Fails as the last try did, with {@link UnreachableControllerException} if nobody answered. */
  public <R> CompletionStage<R> untilAnswered(Supplier<CompletionStage<R>> question) {
    return new Tasks(shard)
        .retry("broker registration", Backoff.fixed(RETRY_MS), timeoutMs, this::mayPass, question)
        .exceptionallyCompose(recovery(last -> CompletableFuture.failedStage(told(last))));
  }

  private Throwable told(Throwable last) {
    return ActiveController.isUnreachable(last)
        ? new UnreachableControllerException(controller, last)
        : last;
  }

  private boolean mayPass(Throwable failure) {
    boolean mayPass =
        ActiveController.isUnreachable(failure)
            || (failure instanceof RefusedException refusal
                && refusal.error() == ErrorCode.DUPLICATE_BROKER_REGISTRATION);
    if (mayPass && !hasComplained) {
      hasComplained = true;
      log.warn(
          "Broker registration with the controller at {} failed, retrying: {}",
          controller,
          failure.getMessage());
    }
    return mayPass;
  }
}
