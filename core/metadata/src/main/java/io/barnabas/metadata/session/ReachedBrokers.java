package io.barnabas.metadata.session;

import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.BrokerRegistration;
import java.util.HashMap;
import java.util.Map;

/**
 * Probes each broker registration once, including on standby controllers. A later refused
 * connection proves a broker dead only if this first probe was not refused. Confined to one shard.
 */
final class ReachedBrokers {
  private final BrokerProbe probe;
  private final Map<Integer, Long> probedEpochs = new HashMap<>();
  private final Map<Integer, Long> reachedEpochs = new HashMap<>();
  private Map<Integer, BrokerRegistration> known = Map.of();

  ReachedBrokers(BrokerProbe probe) {
    this.probe = probe;
  }

  @SuppressWarnings("ReferenceEquality") // an image shares what did not change
  void onBrokers(Map<Integer, BrokerRegistration> brokers) {
    if (brokers == known) {
      return;
    }
    known = brokers;
    probedEpochs.keySet().retainAll(brokers.keySet());
    reachedEpochs.keySet().retainAll(brokers.keySet());
    for (BrokerRegistration broker : brokers.values()) {
      if (!broker.isFenced() && !isIn(probedEpochs, broker)) {
        probedEpochs.put(broker.id(), broker.epoch());
        Stages.onSuccess(
            probe.probeOnce(broker),
            result -> {
              if (result != BrokerProbe.Result.GONE) {
                reachedEpochs.merge(broker.id(), broker.epoch(), Math::max);
              }
            });
      }
    }
  }

  boolean contains(BrokerRegistration broker) {
    return isIn(reachedEpochs, broker);
  }

  private static boolean isIn(Map<Integer, Long> epochs, BrokerRegistration broker) {
    return epochs.getOrDefault(broker.id(), -1L) == broker.epoch();
  }
}
