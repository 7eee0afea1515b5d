package io.barnabas.conformance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.store.S3Server;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** Helpers for the scenarios, which operate on the Helm release "kafka" in {@link Kubernetes}. */
final class HelmRelease {
  static final String DOMAIN = ".default.svc.cluster.local";
  static final String SERVERS = "kafka" + DOMAIN + ":9092";
  static final String INSTALL = "helm install kafka charts/barnabas --wait --timeout 4m ";
  static final String UPGRADE =
      "helm upgrade kafka charts/barnabas --reuse-values --wait --timeout 4m ";
  static final String UNINSTALL = uninstall("kafka");

  private static final Terminal TERMINAL = new Terminal(Path.of("").toAbsolutePath(), Map.of());

  private HelmRelease() {}

  /**
   * The command waits until the release's objects are gone, or the next install would adopt them.
   * Helm 4's own {@code --wait} may return or fail while a StatefulSet is still terminating.
   */
  static String uninstall(String release) {
    return ("helm get manifest %1$s > uninstalled.yaml; helm uninstall %1$s --cascade foreground;"
            + " while sleep 1; do left=$(kubectl get -f uninstalled.yaml --ignore-not-found -o name);"
            + " [ -n \"$left\" ] || break; done")
        .formatted(release);
  }

  static String type(String line) {
    return type(line, 0);
  }

  static String type(String line, int exitCode) {
    System.out.println("$ " + line);
    return TERMINAL.begin("set -e; " + line).awaitExit(exitCode).strip();
  }

  /** Asserts that the pre-upgrade hook rejects an upgrade with the given reason. */
  static void assertRefused(String options, String reason) {
    assertThat(type(UPGRADE + options, 1)).contains("kafka-before");
    assertThat(type("kubectl logs job/kafka-before")).contains(reason);
  }

  /** Returns the id of the broker's container, which changes whenever that or its pod restarts. */
  static String container(int broker) {
    return container("kafka-" + broker);
  }

  static String container(String pod) {
    return type("kubectl get pod %s -o jsonpath={.status.containerStatuses[0].containerID}"
            .formatted(pod))
        .replace("containerd://", "");
  }

  static void signal(String pod, String signal) {
    type("ctr -n k8s.io task kill -s %s %s".formatted(signal, container(pod)));
  }

  /** Runs commands while a kubectl port-forward runs. */
  static String whileForwarding(String forward, String lines) {
    try (Job job = TERMINAL.begin("exec " + forward)) {
      job.awaitOutput("Forwarding from");
      return type(lines);
    }
  }

  static Admin admin() {
    return Admin.create(
        Map.of(
            "bootstrap.servers",
            SERVERS,
            "request.timeout.ms",
            5_000,
            "socket.connection.setup.timeout.ms",
            1_000));
  }

  static List<TopicPartitionInfo> orders(Admin admin) throws Exception {
    return admin.describeTopics(List.of("orders")).allTopicNames().get().get("orders").partitions();
  }

  static String setting(Admin admin, ConfigResource.Type type, String of, String name)
      throws Exception {
    ConfigResource resource = new ConfigResource(type, of);
    return admin.describeConfigs(List.of(resource)).all().get().get(resource).get(name).value();
  }

  static void await(String what, Callable<Boolean> condition) throws Exception {
    System.out.println("Waiting until " + what);
    long startNs = System.nanoTime();
    while (!condition.call()) {
      if (Duration.ofNanos(System.nanoTime() - startNs).toMinutes() >= 3) {
        throw new AssertionError("Never true: " + what);
      }
      Thread.sleep(2_000); // a look with kubectl takes much CPU
    }
  }

  static void issueCertificate(String name) {
    type(
        """
        openssl req -x509 -CA ca.crt -CAkey ca.key -newkey rsa:2048 -nodes -subj /CN=%s -keyout tls.key -out tls.crt \
          -addext 'subjectAltName=DNS:localhost,DNS:*%2$s,DNS:*.kafka-nodes%2$s' -addext basicConstraints=CA:FALSE
        kubectl create secret generic kafka-tls --from-file=tls.key,tls.crt,ca.crt --dry-run=client -o yaml | kubectl apply -f -
        """
            .formatted(name, DOMAIN));
  }

  /** Leads port 9000 of the node to the S3 server's loopback port, until {@link #withdraw}. */
  static void offer(S3Server store) {
    type(
        """
        echo 1 > /proc/sys/net/ipv4/conf/cni0/route_localnet
        iptables -t nat -I %s
        """
            .formatted(ruleFor(store)));
  }

  static void withdraw(S3Server store) {
    type("iptables -t nat -D " + ruleFor(store));
  }

  private static String ruleFor(S3Server store) {
    return "PREROUTING -p tcp -d 10.244.0.1 --dport 9000 -j DNAT --to-destination "
        + URI.create(store.endpoint()).getAuthority();
  }

  /** Waits for a text in the log of a pod, or of a job given as job/NAME. */
  static void awaitLog(String pod, String text) throws Exception {
    await(
        pod + " says: " + text,
        () -> type("kubectl logs --all-containers %s || :".formatted(pod)).contains(text));
  }
}
