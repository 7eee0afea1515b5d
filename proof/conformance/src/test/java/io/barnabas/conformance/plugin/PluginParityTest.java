package io.barnabas.conformance.plugin;

import static io.barnabas.conformance.plugin.AcmeNode.newTopics;
import static io.barnabas.conformance.plugin.AcmeNode.noReading;
import static io.barnabas.conformance.plugin.AcmeNode.read;
import static io.barnabas.conformance.plugin.AcmeNode.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same plugin jar on Apache Kafka and Barnabas, and compares the results. */
@Tag("long")
@Timeout(300)
class PluginParityTest {
  @TempDir Path folder;
  private final Set<String> seen = new TreeSet<>();

  @Test
  void pluginsSeeTheSameCallsAndClientsTheSameAnswers() throws Exception {
    List<String> ours = run("ours", Make.barnabas());
    assertThat(ours)
        .containsExactlyInAnyOrderElementsOf(run("kafka", KafkaServer.V4_4.make()))
        .contains(
            "vault kafka/topics [partitions]",
            "telemetry Staff:ann app STAFF 100 OTLP true",
            "got ugly: PolicyViolationException an ugly name",
            "got topics: [assigned, orders]",
            "got consumer: [plain, in a transaction]");
  }

  private List<String> run(String name, Make make) throws Exception {
    seen.clear();
    AcmeNode node = AcmeNode.in(folder.resolve(name));
    try (BrokerProcess broker = BrokerProcess.start(node.settings().madeBy(make));
        Admin operator =
            Admin.create(Map.of("bootstrap.servers", broker.broker().bootstrapServers()));
        Admin ann = node.admin()) {
      set(
              operator,
              ConfigResource.Type.CLIENT_METRICS,
              "producers",
              Map.of(
                  "metrics",
                  "org.apache.kafka.producer.",
                  "interval.ms",
                  "100",
                  "match",
                  "client_id=a.p,client_software_version=4.*"))
          .get();
      newTopics(operator, "orders-secret").get();
      createTopics(ann);
      logIn(node);
      produceAndConsume(node);
      administer(ann);
    }
    // Ignore internal topics: Kafka and Barnabas create them at different times and with different
    // configs.
    node.calls().stream().filter(it -> !it.contains("__")).forEach(seen::add);
    return List.copyOf(seen);
  }

  private void note(String what, Future<?> outcome) throws InterruptedException {
    try {
      seen.add("got " + what + ": " + outcome.get());
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      boolean isOfPlugin =
          cause instanceof PolicyViolationException || cause instanceof SaslAuthenticationException;
      seen.add(
          "got "
              + what
              + ": "
              + cause.getClass().getSimpleName()
              + (isOfPlugin ? " " + cause.getMessage() : ""));
    }
  }

  private void logIn(AcmeNode node) throws InterruptedException {
    for (String mechanism : AcmeNode.MODULES.keySet()) {
      for (String secret : List.of("bob-pw", "badge-bob")) {
        for (String user : List.of("bob", "throw-login")) {
          try (Admin bob = Admin.create(node.login(mechanism, user, secret))) {
            note(
                String.join(" ", mechanism, user, secret),
                bob.describeAcls(AclBindingFilter.ANY).values());
          }
        }
      }
    }
  }

  private void createTopics(Admin ann) throws InterruptedException {
    for (String topic : List.of("ugly", "secret", "in valid", "throw-create", "throw-authorize")) {
      note(topic, newTopics(ann, topic));
    }
    var orders =
        new NewTopic("orders", Optional.empty(), Optional.empty())
            .configs(Map.of("segment.ms", "600000"));
    note(
        "orders",
        ann.createTopics(List.of(orders, new NewTopic("assigned", Map.of(0, List.of(1)))))
            .numPartitions("orders"));
    note(
        "eternal",
        ann.createTopics(
                List.of(
                    new NewTopic("eternal", 1, (short) 1).configs(Map.of("retention.ms", "-1"))))
            .all());
  }

  private void produceAndConsume(AcmeNode node) throws InterruptedException {
    try (var producer = node.producer(Map.of())) {
      note("sent", producer.send(new ProducerRecord<>("orders", "key", "plain")));
      note("not sent", producer.send(new ProducerRecord<>("orders-secret", "")));
      node.awaitCall("telemetry");
    }
    try (var producer = node.producer(Map.of("transactional.id", "till"))) {
      producer.initTransactions();
      producer.beginTransaction();
      note("transacted", producer.send(new ProducerRecord<>("orders", "key", "in a transaction")));
      producer.commitTransaction();
    }
    for (String protocol : List.of("classic", "consumer")) {
      try (var consumer = node.consumer(protocol, protocol)) {
        if (protocol.equals("classic")) {
          consumer.subscribe(List.of("orders"));
        } else {
          consumer.subscribe(new SubscriptionPattern("orders.*"));
        }
        seen.add("got " + protocol + ": " + read(consumer, 2));
        seen.add("got partitions: " + consumer.assignment().size());
        consumer.commitSync();
        node.awaitCall("HEARTBEAT READ GROUP " + protocol);
      }
    }
  }

  private void administer(Admin ann) throws InterruptedException {
    note("topics", ann.listTopics().names().thenApply(TreeSet::new));
    for (String value : List.of("-1", "86400000", "soon", "")) {
      note(
          "retention " + value,
          set(
              ann,
              ConfigResource.Type.TOPIC,
              "orders",
              Map.of("retention.ms", value, "segment.ms", "600000")));
    }
    note("new ACL", ann.createAcls(noReading("orders")).all());
    note("ACLs", ann.describeAcls(AclBindingFilter.ANY).values());
    note(
        "operations",
        ann.describeTopics(
                List.of("orders"), new DescribeTopicsOptions().includeAuthorizedOperations(true))
            .allTopicNames()
            .thenApply(it -> new TreeSet<>(it.get("orders").authorizedOperations())));
    note("deleted ACLs", ann.deleteAcls(List.of(AclBindingFilter.ANY)).all());
    note("groups", ann.listGroups().all().thenApply(Collection::size));
    note("transactions", ann.listTransactions().all().thenApply(Collection::size));
    note(
        "offsets",
        ann.listConsumerGroupOffsets("classic")
            .partitionsToOffsetAndMetadata()
            .thenApply(Map::size));
    note("deleted", ann.deleteTopics(List.of("assigned")).all());
    note("not deleted", ann.deleteTopics(List.of("orders-secret")).all());
  }
}
