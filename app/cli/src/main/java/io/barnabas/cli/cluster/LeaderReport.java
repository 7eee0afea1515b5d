package io.barnabas.cli.cluster;

import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Prints which broker leads what, each time that has changed. */
final class LeaderReport {
  private final PrintStream out;
  private final LocalCluster cluster;
  private final int brokers;
  private List<String> lastLines = List.of();

  LeaderReport(PrintStream out, LocalCluster cluster, int brokers) {
    this.out = out;
    this.cluster = cluster;
    this.brokers = brokers;
  }

  void show(ClusterView view) {
    List<String> lines =
        IntStream.rangeClosed(1, brokers).mapToObj(broker -> line(view, broker)).toList();
    if (!lines.equals(lastLines)) {
      lastLines = lines;
      out.println();
      lines.forEach(out::println);
      out.flush();
    }
  }

  private String line(ClusterView view, int broker) {
    String name = "broker %d at %s".formatted(broker, cluster.addressOf(broker));
    if (!view.nodes().containsKey(broker)) {
      return name + " is down";
    }
    List<String> led = new ArrayList<>();
    for (TopicView topic : view.allTopics()) {
      for (PartitionView partition : topic.partitions()) {
        // The topics of coordinators have many partitions, and are nobody's.
        if (partition.leaderId() == broker && !topic.internal()) {
          led.add(topic.name() + "-" + partition.index());
        }
      }
    }
    led.sort(null);
    return name + " leads " + (led.isEmpty() ? "nothing" : String.join(", ", led));
  }
}
