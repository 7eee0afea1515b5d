package io.barnabas.observability.export;

import io.barnabas.client.Cluster;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import io.barnabas.observability.status.Accounts;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.BrokerFigures;
import io.barnabas.observability.status.BrokerTraffic;
import io.barnabas.observability.status.ClusterFigures;
import io.barnabas.observability.status.GroupActivity;
import io.barnabas.observability.status.GroupCount;
import io.barnabas.observability.status.NodeMetrics;
import io.barnabas.observability.status.ObservedBroker;
import io.barnabas.observability.status.PartitionFigures;
import io.barnabas.observability.status.ReplicaMetrics;
import io.barnabas.observability.status.RequestFigures;
import io.barnabas.observability.status.Traffic;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** A broker with one topic, which was written to once. */
final class SampleFigures {
  private SampleFigures() {}

  static ObservedBroker brokerOf(String topic) {
    return new ObservedBroker() {
      @Override
      public List<AuditEvent> audit() {
        return List.of();
      }

      @Override
      public Accounts accounts() {
        throw new UnsupportedOperationException();
      }

      @Override
      public BrokerFigures figures() {
        return ofTopic(topic);
      }

      @Override
      public BrokerTraffic traffic() {
        return new BrokerTraffic(Map.of(topic, Traffic.NONE), Traffic.NONE);
      }

      @Override
      public ClusterFigures cluster() {
        return figures().cluster();
      }

      @Override
      public boolean hasGroups() {
        return true;
      }

      @Override
      public void note(
          AuditEvent.Kind kind, String user, String host, String what, String cluster) {}

      @Override
      public Cluster connect() {
        throw new UnsupportedOperationException("it has figures only");
      }
    };
  }

  static BrokerFigures ofTopic(String topic) {
    Traffic traffic = new Traffic(5, 268, 134, 3, 0, 9, 0);
    return new BrokerFigures(
        1,
        new ClusterFigures("a-cluster", true, 1, List.of(), 1, 1, 1, 1, 0, 0, 0),
        Map.of("Produce", new RequestFigures(Map.of(1, 3L), times(2_000, 4_000, 9_000))),
        Map.of(topic, traffic),
        traffic,
        List.of(
            new PartitionFigures(topic, 0, 2, 7, 268, 1, 1, new ReplicaMetrics(true, 1, 0, 1, -1))),
        List.of(new GroupCount("classic", "Stable", 4), new GroupCount("consumer", "Empty", 1)),
        new GroupActivity(9, 2, 1, 0, 5_000_000, 0, 0),
        NodeMetrics.NONE);
  }

  /** A group that has three messages of the topic left to read. */
  static List<GroupLag> behindIn(String topic) {
    PartitionLag partition = new PartitionLag(topic, 0, 4, 7, 3, 1_500, null);
    return List.of(new GroupLag("mail", "Stable", "classic", List.of(), List.of(partition)));
  }

  private static Histogram times(long... microseconds) {
    Histogram times = new Histogram(3);
    for (long time : microseconds) {
      times.recordValue(time);
    }
    return times;
  }
}
