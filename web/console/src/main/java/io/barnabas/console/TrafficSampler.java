package io.barnabas.console;

import io.barnabas.client.ClientException;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.OffsetGrowth;
import io.barnabas.console.overview.TrafficHistory;
import io.barnabas.console.remote.RemoteCluster;
import io.barnabas.observability.status.BrokerTraffic;
import io.barnabas.observability.status.ObservedCluster;
import io.barnabas.observability.status.ObservedNode;

/**
 * Samples a cluster's traffic. It uses the broker's own counters in a single-broker cluster, and
 * the growth of end offsets otherwise.
 */
final class TrafficSampler {
  private final ObservedCluster observed;
  private final Clients clients;
  private final TrafficHistory history;
  private final OffsetGrowth growth = new OffsetGrowth();
  private boolean countsOffsets;

  TrafficSampler(ObservedCluster observed, Clients clients, TrafficHistory history) {
    this.observed = observed;
    this.clients = clients;
    this.history = history;
  }

  void sample() {
    if (isIdle() && !history.isWatched()) {
      history.skip();
      return;
    }
    if (observed instanceof RemoteCluster remote) {
      history.add(remote.sample(), null, System.currentTimeMillis(), System.nanoTime());
      return;
    }
    boolean isBroker = !(observed instanceof ObservedNode node) || node.isBroker();
    countsOffsets |= !isBroker || Watch.hasOtherBrokers(observed);
    if (countsOffsets && isBroker) {
      try {
        growth.sample(clients);
      } catch (ClientException _) {
        // growth.last() now reports the traffic as unknown.
      }
    }
    BrokerTraffic own = observed.traffic();

    if (countsOffsets) {
      history.add(growth.last(), own.allTopics(), System.currentTimeMillis(), System.nanoTime());
    } else {
      history.add(own, System.currentTimeMillis(), System.nanoTime());
    }
  }

  private boolean isIdle() {
    return observed instanceof RemoteCluster remote ? remote.isIdle() : growth.isIdle();
  }
}
