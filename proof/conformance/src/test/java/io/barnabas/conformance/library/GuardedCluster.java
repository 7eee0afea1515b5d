package io.barnabas.conformance.library;

import io.barnabas.test.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * A broker for testing errors: it does not auto-create topics, and denies all access to the topic
 * "forbidden".
 */
final class GuardedCluster {
  private GuardedCluster() {}

  static TestCluster start() throws Exception {
    TestCluster cluster =
        TestCluster.builder()
            .setting(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .setting("allow.everyone.if.no.acl.found", "true")
            .setting("auto.create.topics.enable", "false")
            .setting("group.consumer.min.heartbeat.interval.ms", "50")
            .setting("group.consumer.heartbeat.interval.ms", "50")
            .topic("forbidden", 1)
            .start();
    cluster.createTopic("narrow", 1, Map.of("max.message.bytes", "1000"));
    forbid(cluster, ResourceType.TOPIC, "forbidden");
    forbid(cluster, ResourceType.GROUP, "forbidden");
    return cluster;
  }

  static Admin admin(TestCluster cluster) {
    return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
  }

  static void forbid(TestCluster cluster, ResourceType type, String name) throws Exception {
    try (Admin admin = admin(cluster)) {
      admin
          .createAcls(
              List.of(
                  new AclBinding(
                      new ResourcePattern(type, name, PatternType.LITERAL),
                      new AccessControlEntry(
                          "User:*", "*", AclOperation.ALL, AclPermissionType.DENY))))
          .all()
          .get();
    }
  }

  /** Returns client settings with short waits, plus overrides of the form {@code name=value}. */
  static Map<String, String> settings(TestCluster cluster, String... others) {
    Map<String, String> all =
        new HashMap<>(
            Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "fetch.max.wait.ms",
                "10",
                "retry.backoff.ms",
                "10"));
    if (!List.of(others).contains("group.protocol=consumer")) {
      all.put("heartbeat.interval.ms", "50");
    }
    Stream.of(others).map(one -> one.split("=", 2)).forEach(one -> all.put(one[0], one[1]));
    return all;
  }

  /** All committed records of a topic, by partition, once no transaction is open in it. */
  static List<ConsumerRecord<String, String>> read(TestCluster cluster, String topic) {
    try (var all = Side.ADAPTER.consumer(cluster, "isolation.level=read_uncommitted");
        var reader = Side.OFFICIAL.consumer(cluster)) {
      var ends =
          all.endOffsets(
              all.partitionsFor(topic).stream()
                  .map(one -> new TopicPartition(topic, one.partition()))
                  .toList());
      reader.assign(ends.keySet());
      List<ConsumerRecord<String, String>> records = new ArrayList<>();
      while (ends.keySet().stream().anyMatch(one -> reader.position(one) < ends.get(one))) {
        reader.poll(Duration.ofMillis(20)).forEach(records::add);
      }
      records.sort(Comparator.comparing(ConsumerRecord::partition));
      return records;
    }
  }

  static List<String> values(TestCluster cluster, String topic) {
    return read(cluster, topic).stream().map(ConsumerRecord::value).toList();
  }
}
