package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives partitions the identity they are written with, and gets another when one is lost. */
final class Identities {
  private final Brokers brokers;
  private final Retries retries;
  private final int patienceMs;
  private final Runnable onNews;
  private final Consumer<ClientException> onRefusal;
  private @Nullable ProducerIdentity current;
  private boolean isAsking;

  /**
   * @param onNews is told when there is an identity
   * @param onRefusal is told when there will be none
   */
  Identities(
      Brokers brokers,
      Retries retries,
      ProducerConfig.Delivery delivery,
      Runnable onNews,
      Consumer<ClientException> onRefusal) {
    this.brokers = brokers;
    this.retries = retries;
    this.patienceMs = delivery.timeoutMs();
    this.onNews = onNews;
    this.onRefusal = onRefusal;
    this.current = delivery.idempotent() ? null : ProducerIdentity.NONE;
  }

  /** Whether the partition has an identity; else it is given one as soon as that may be. */
  boolean identify(PartitionLine line) {
    if (line.identity() != null) {
      return true;
    }
    ProducerIdentity given = current;
    if (given == null) {
      ask();
    } else if (line.mayChangeIdentity()) {
      line.identify(given);
    }
    return line.identity() != null;
  }

  /** All partitions are to have this one from now on. Nothing may be under way. */
  void use(ProducerIdentity identity, Collection<PartitionLine> lines) {
    if (!identity.equals(current)) {
      current = identity;
      lines.forEach(PartitionLine::loseIdentity);
    }
  }

  /** The partition needs another one than it has; the others keep theirs. */
  void replace(PartitionLine line) {
    if (line.identity() != null && line.identity().equals(current)) {
      current = null;
    }
    line.loseIdentity();
  }

  private void ask() {
    if (!isAsking) {
      isAsking = true;
      Stages.whenDone(
          retries.repeat(
              patienceMs,
              () ->
                  brokers
                      .askAny(
                          new InitProducerIdRequest().transactionalId(null),
                          InitProducerIdResponse.class)
                      .thenApply(Identities::identityOf)),
          (identity, failure) -> {
            isAsking = false;
            if (failure == null) {
              current = identity;
              onNews.run();
            } else {
              onRefusal.accept(ClientException.of(failure));
            }
          });
    }
  }

  private static ProducerIdentity identityOf(InitProducerIdResponse response) {
    ServerErrorException.check(
        response.errorCode(),
        ServerErrorException.explain(response.errorCode(), "WRITE", "any topic"));
    return new ProducerIdentity(response.producerId(), response.producerEpoch());
  }
}
