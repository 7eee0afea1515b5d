package io.barnabas.conformance.kubernetes;

import static io.barnabas.conformance.kubernetes.HelmRelease.DOMAIN;
import static io.barnabas.conformance.kubernetes.HelmRelease.INSTALL;
import static io.barnabas.conformance.kubernetes.HelmRelease.SERVERS;
import static io.barnabas.conformance.kubernetes.HelmRelease.UPGRADE;
import static io.barnabas.conformance.kubernetes.HelmRelease.await;
import static io.barnabas.conformance.kubernetes.HelmRelease.container;
import static io.barnabas.conformance.kubernetes.HelmRelease.signal;
import static io.barnabas.conformance.kubernetes.HelmRelease.type;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

/**
 * Tests rolling restarts under a StatefulSet controller that counts unavailable pods, as in
 * Kubernetes 1.35.0 to 1.35.3.
 */
final class RollScenario {
  /** Longer than three failed probes take. */
  private static final Duration UNTIL_UNREADY = Duration.ofSeconds(10);

  private RollScenario() {}

  public static void main(String[] arguments) throws Exception {
    type(INSTALL + "--set replicas=3,controllers.replicas=1,replaceBrokenPods=true");
    stallController();
    breakAndRepair();
  }

  /**
   * Brokers must stay ready while the controller stalls. During a rolling restart, Kubernetes 1.37
   * would delete all unready pods that it has not yet replaced.
   */
  private static void stallController() throws Exception {
    signal("kafka-controller-0", "STOP");
    for (String broker : List.of("kafka-0", "kafka-1", "kafka-2")) {
      String probe = "curl -s %s.kafka-nodes%s:9404/ready".formatted(broker, DOMAIN);
      await(broker + " misses its controller", () -> type(probe).contains("no controller"));
    }
    Thread.sleep(UNTIL_UNREADY);
    assertThat(type("kubectl get statefulset kafka -o jsonpath={.status.readyReplicas}"))
        .isEqualTo("3");
    signal("kafka-controller-0", "CONT");
  }

  private static void breakAndRepair() throws Exception {
    List<String> before = List.of(container(0), container(1));
    // Break the brokers with a console password that is too short. The controllers' pod template
    // does not use it.
    type("kubectl create secret generic console --from-literal=password=x");
    type(UPGRADE + "--set console.passwordSecret=console --wait=hookOnly --no-hooks");
    await(
        "the pod fails again and again",
        () -> type("kubectl get pod kafka-2 -o jsonpath={..restartCount} || :").matches("[2-9]"));
    type(UPGRADE + "--set topics.orders.partitions=1 --wait=hookOnly --no-hooks");
    await(
        "a topic is created though a broker is down",
        () -> type("kcat -L -m 30 -b " + SERVERS + " || :").contains("\"orders\""));

    type("helm rollback kafka 1; kubectl rollout status statefulset/kafka");

    assertThat(type("cat logs/*_kafka-replace-*/*/*.log")).contains("Deleted kafka-2");
    assertThat(List.of(container(0), container(1))).isEqualTo(before);
  }
}
