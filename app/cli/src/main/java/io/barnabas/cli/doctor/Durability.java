package io.barnabas.cli.doctor;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.observability.status.NodeFacts;
import io.barnabas.observability.status.PartitionFaults.Affected;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns about brokers and topics whose settings can lose or reject records. These findings are
 * never faults.
 */
final class Durability {
  private static final int EXAMPLES = 5;
  private static final int TOPICS_PER_REQUEST = 200;

  private enum Risk {
    ONE_REPLICA(
        "Topics with one replica and no backup",
        "They are lost with a disk: add replicas with barnabas cluster replicate."),
    MIN_ISR(
        "Replicated topics with min.insync.replicas=1",
        "New records may be on one broker only: use three replicas, and set it to 2."),
    UNCLEAN(
        "Topics with unclean.leader.election.enable=true",
        "An election can lose acknowledged records."),
    PAGE_CACHE("Topics with durability=pagecache", "A power cut can lose acknowledged records."),
    THROTTLED(
        "Topics whose replication is throttled",
        "A replica that falls behind may never catch up. Unless a reassignment runs, delete leader.replication.throttled.replicas and follower.replication.throttled.replicas from each, with kafka-configs.sh."),
    READ_ONLY(
        "Topics with read.only=true",
        "They refuse producers, as after a cutover to another cluster. To unlock one, delete that config with kafka-configs.sh."),
    LARGE_MESSAGES(
        "Topics with a max.message.bytes that a broker can't take",
        "It refuses batches above its max.broker.message.bytes or socket.request.max.bytes. Raise those if they are set, or give it a heap of 32 MB plus four times the topic's value. With the HTTP proxy, the schema registry or a bucket, add up to two thirds."),
    UNREADABLE_MESSAGES(
        "Topics with a max.message.bytes that a broker's console or HTTP proxy can't read",
        "Kafka clients are not affected. To read such batches there too, give the broker a heap of over 40 times the topic's value."),
    BROKER_PAGE_CACHE(
        "Brokers with log.durability=pagecache", "A power cut can lose acknowledged records.");

    private final String subject;
    private final String consequence;

    Risk(String subject, String consequence) {
      this.subject = subject;
      this.consequence = consequence;
    }
  }

  private final Cluster cluster;
  private final ClusterFaults faults;
  private final Map<Risk, List<String>> affected = new EnumMap<>(Risk.class);

  /** The largest batch that each broker takes. */
  private final Map<Integer, Long> batchLimits = new HashMap<>();

  /** Has "leader" or "follower" if a broker limits the rate of that side. */
  private final Set<String> throttledSides = new HashSet<>();

  /** The largest batch that every console and HTTP proxy of the brokers reads. */
  private long readLimit = Long.MAX_VALUE;

  Durability(Cluster cluster, ClusterFaults faults) {
    this.cluster = cluster;
    this.faults = faults;
  }

  List<Finding> findings() {
    List<Integer> brokers =
        cluster.view().nodes().keySet().stream().filter(faults::responds).toList();
    List<Finding> findings = new ArrayList<>();
    try {
      if (!brokers.isEmpty()) {
        boolean hasBackup = checkBrokers(brokers);
        checkTopics(!hasBackup && faults.brokers(cluster) > 1);
      }
    } catch (ClientException e) {
      findings.add(Finding.warning("Durability was not fully checked: " + e.getMessage()));
    }
    affected.forEach((risk, names) -> findings.add(warning(risk, names)));
    return findings;
  }

  /** Returns whether backup is enabled on all the brokers. */
  private boolean checkBrokers(List<Integer> brokers) {
    boolean hasBackup = true;
    for (int id : brokers) {
      Map<String, String> values =
          ConfigAdmin.values(new ConfigAdmin(cluster).describe(ConfigResource.broker(id)));
      note(Risk.BROKER_PAGE_CACHE, "broker " + id, is(values, "log.durability", "pagecache"));
      batchLimits.put(
          id,
          Math.min(
              limit(values, "max.broker.message.bytes"),
              limit(values, "socket.request.max.bytes")));
      if (Stream.of("console.port", "http.port").anyMatch(it -> isPort(values.get(it)))) {
        NodeFacts.in(cluster.ask(id, TaskStatus.request(id), DescribeClusterResponse.class))
            .ifPresent(it -> readLimit = Math.min(readLimit, it.readBytes()));
      }
      Stream.of("leader", "follower")
          .filter(it -> limit(values, it + ".replication.throttled.rate") < Long.MAX_VALUE)
          .forEach(throttledSides::add);
      hasBackup &= is(values, "remote.backup.enable", "true");
    }
    return hasBackup;
  }

  private void checkTopics(boolean needsReplicas) {
    List<TopicView> topics = List.copyOf(cluster.describeAllTopics().allTopics());
    for (var some : topics.stream().gather(Gatherers.windowFixed(TOPICS_PER_REQUEST)).toList()) {
      var configs =
          new ConfigAdmin(cluster).describeTopics(some.stream().map(TopicView::name).toList());
      for (TopicView topic : some) {
        String name = topic.name();
        Map<String, String> values = ConfigAdmin.values(configs.getOrDefault(name, List.of()));
        boolean isSingle = topic.partitions().stream().anyMatch(it -> it.replicas().size() == 1);
        boolean isReplicated = topic.partitions().stream().anyMatch(it -> it.replicas().size() > 1);
        note(Risk.ONE_REPLICA, name, isSingle && needsReplicas);
        note(Risk.MIN_ISR, name, isReplicated && is(values, "min.insync.replicas", "1"));
        note(
            Risk.UNCLEAN,
            name,
            isReplicated && is(values, "unclean.leader.election.enable", "true"));
        note(Risk.PAGE_CACHE, name, is(values, "durability", "pagecache"));
        note(
            Risk.THROTTLED,
            name,
            throttledSides.stream()
                .anyMatch(
                    it ->
                        !values
                            .getOrDefault(it + ".replication.throttled.replicas", "")
                            .isBlank()));
        note(Risk.READ_ONLY, name, is(values, TopicLock.SETTING, "true"));
        long allowedBytes = Long.parseLong(values.getOrDefault("max.message.bytes", "0"));
        note(
            Risk.LARGE_MESSAGES,
            name,
            topic.partitions().stream()
                .flatMap(it -> it.replicas().stream())
                .anyMatch(id -> batchLimits.getOrDefault(id, Long.MAX_VALUE) < allowedBytes));
        note(Risk.UNREADABLE_MESSAGES, name, readLimit < allowedBytes);
      }
    }
  }

  /** Kafka lacks some limits. */
  private static long limit(Map<String, String> values, String name) {
    return values.containsKey(name) ? Long.parseLong(values.get(name)) : Long.MAX_VALUE;
  }

  private static boolean isPort(@Nullable String value) {
    return value != null && !value.equals("-1");
  }

  private static boolean is(Map<String, String> values, String name, String value) {
    return value.equalsIgnoreCase(values.get(name));
  }

  private void note(Risk risk, String name, boolean applies) {
    if (applies) {
      affected.computeIfAbsent(risk, _ -> new ArrayList<>()).add(name);
    }
  }

  private static Finding warning(Risk risk, List<String> names) {
    var some = new Affected(names.size(), names.stream().sorted().limit(EXAMPLES).toList());
    return Finding.warning(ClusterFaults.told(risk.subject, some) + " " + risk.consequence);
  }
}
