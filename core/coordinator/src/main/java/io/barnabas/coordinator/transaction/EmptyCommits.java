package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.ProducerIdentity;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Has a producer repeat the commit of an empty transaction. On a busy machine, the EndTxn of
 * Kafka's Java producer can overtake its records, and accepting that commit would lose them. The
 * producer sends those records before it retries. Not stored: forgetting a producer only costs
 * another retry.
 */
final class EmptyCommits {
  private static final int MAX_PRODUCERS = 10_000;

  private final SequencedSet<ProducerIdentity> refused = new LinkedHashSet<>();

  /** False at a transaction's first commit. Each transaction has its own producer epoch. */
  boolean isConfirmed(ProducerIdentity producer) {
    if (refused.remove(producer)) {
      return true;
    }
    refused.add(producer);
    if (refused.size() > MAX_PRODUCERS) {
      refused.removeFirst();
    }
    return false;
  }
}
