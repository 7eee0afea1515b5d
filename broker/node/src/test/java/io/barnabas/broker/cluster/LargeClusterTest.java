package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three controllers keep 100,000 partitions of three replicas. The brokers only register, so that
 * all work in this thread is the controllers'.
 */
@Tag("long")
class LargeClusterTest {
  private static final int PARTITIONS = 100_000;
  private static final int PARTITIONS_PER_TOPIC = 10;
  private static final int MEASURED_TOPICS = 2_000;
  private static final int FIRST_BROKER = 11;
  private static final ThreadMXBean THREAD =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  private final SimulatedQuorum cluster = SimulatedQuorum.ofVoters(1, 3);
  private final Map<Integer, ClusterImage> images = new HashMap<>();
  private WireClient leader;
  private int topics;

  @Test
  void aTopicCostsNoMoreThanInASmallClusterAndAFailoverLosesNone() {
    IntStream.rangeClosed(1, 3).mapToObj(this::begin).toList().forEach(cluster::await);
    int active =
        IntStream.rangeClosed(1, 3).filter(this::registersBrokers).findFirst().orElseThrow();
    long smallBytes = measure("an empty cluster");
    for (int i = 0; i < PARTITIONS / PARTITIONS_PER_TOPIC; i++) {
      create(PARTITIONS_PER_TOPIC);
    }
    assertThat(measure("100,000 partitions"))
        .as("bytes allocated for a topic")
        .isLessThan(smallBytes * 3 / 2);

    // The successor fences all brokers, and so changes each partition three times.
    cluster.kill(active);
    cluster.await(begin(active));
    for (BrokerRegistration broker : images.get(active).brokers().values()) {
      cluster.await(() -> IntStream.rangeClosed(1, 3).anyMatch(node -> fences(node, broker)));
    }
    cluster.await(
        () ->
            images.get(active).brokers().values().stream().allMatch(BrokerRegistration::isFenced));
    assertThat(images.get(active).topics().size()).isEqualTo(topics);
  }

  private CompletableFuture<Void> begin(int node) {
    return cluster
        .begin(
            node,
            Map.of(
                "process.roles",
                "controller",
                "listeners",
                "CONTROLLER://127.0.0.1:" + SimulatedQuorum.controllerPort(node),
                "broker.session.timeout.ms",
                "3600000"))
        .thenAccept(started -> started.follow(image -> images.put(node, image)));
  }

  private boolean registersBrokers(int controller) {
    leader = new WireClient(cluster.world(), SimulatedQuorum.controllerPort(controller));
    return IntStream.range(FIRST_BROKER, FIRST_BROKER + 3).allMatch(this::register);
  }

  private boolean register(int broker) {
    List<BrokerRegistrationRequest.Feature> features =
        KnownFeature.finalized().stream()
            .map(
                it ->
                    new BrokerRegistrationRequest.Feature()
                        .name(it.featureName())
                        .maxSupportedVersion(Short.MAX_VALUE))
            .toList();
    BrokerRegistrationResponse answer =
        leader.ask(
            3,
            new BrokerRegistrationRequest()
                .brokerId(broker)
                .clusterId("simulated")
                .incarnationId(new Uuid(1, broker))
                .features(features)
                .listeners(
                    List.of(
                        new BrokerRegistrationRequest.Listener()
                            .name("PLAINTEXT")
                            .host("127.0.0.1")
                            .port(broker))));
    leader.ask(
        1,
        new BrokerHeartbeatRequest()
            .brokerId(broker)
            .brokerEpoch(answer.brokerEpoch())
            .currentMetadataOffset(Long.MAX_VALUE));
    return answer.errorCode() == 0;
  }

  private boolean fences(int controller, BrokerRegistration broker) {
    BrokerHeartbeatResponse answer =
        new WireClient(cluster.world(), SimulatedQuorum.controllerPort(controller))
            .ask(
                1,
                new BrokerHeartbeatRequest()
                    .brokerId(broker.id())
                    .brokerEpoch(broker.epoch())
                    .wantFence(true));
    return answer.errorCode() == 0;
  }

  private void create(int partitions) {
    CreatableTopic topic =
        new CreatableTopic()
            .name("topic-" + topics++)
            .numPartitions(partitions)
            .replicationFactor((short) 3);
    CreateTopicsResponse answer = leader.ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    assertThat(answer.topics().getFirst().errorMessage()).isNull();
  }

  /** Prints the time for one topic, and returns the bytes, which do not depend on the machine. */
  private long measure(String size) {
    long startNs = THREAD.getCurrentThreadCpuTime();
    long startBytes = THREAD.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < MEASURED_TOPICS; i++) {
      create(1);
    }
    System.out.printf(
        "With %s, a topic costs all controllers together %.2f ms of processor time%n",
        size, (THREAD.getCurrentThreadCpuTime() - startNs) / 1e6 / MEASURED_TOPICS);
    return (THREAD.getCurrentThreadAllocatedBytes() - startBytes) / MEASURED_TOPICS;
  }
}
