package io.barnabas.conformance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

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

/** Helpers for the scenarios, which operate on the Helm release "kafka" inside with-cluster.sh. */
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
   * The command also waits until the workloads are gone. Helm 4 may return while a StatefulSet is
   * still terminating, and the next install would adopt it.
   */
  static String uninstall(String release) {
    return "helm uninstall %s --wait --cascade foreground; until [ -z \"$(kubectl get statefulset,deployment -o name)\" ]; do sleep 1; done"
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
    assertThat(type(": > pods/kafka-before.log; " + UPGRADE + options, 1)).contains("kafka-before");
    assertThat(type("cat pods/kafka-before.log")).contains(reason);
  }

  /** Returns the broker's process id, which changes whenever the pod or its container restarts. */
  static String process(int broker) {
    return type("cat pods/kafka-%d.pid".formatted(broker));
  }

  /** Runs a command in the pod's network namespace, where kubectl port-forward connects from. */
  static String forwarded(int broker, String line) {
    return type("nsenter --net -t " + process(broker) + " " + line);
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
      Thread.sleep(500);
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

  /** Exposes the S3 server on port 9000 of each pod's loopback interface. */
  static void offer(S3Server store) {
    type("echo %d > s3.port".formatted(URI.create(store.endpoint()).getPort()));
  }

  static void awaitLog(String pod, String text) throws Exception {
    await(pod + " says: " + text, () -> type("cat pods/%s.log || :".formatted(pod)).contains(text));
  }
}
