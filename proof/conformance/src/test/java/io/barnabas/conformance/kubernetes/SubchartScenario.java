package io.barnabas.conformance.kubernetes;

import static io.barnabas.conformance.kubernetes.HelmRelease.DOMAIN;
import static io.barnabas.conformance.kubernetes.HelmRelease.awaitLog;
import static io.barnabas.conformance.kubernetes.HelmRelease.offer;
import static io.barnabas.conformance.kubernetes.HelmRelease.type;
import static io.barnabas.conformance.kubernetes.HelmRelease.withdraw;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.store.S3Server;
import java.nio.file.Files;
import java.nio.file.Path;

/** Installs the packaged chart as a subchart of a parent whose pod needs a topic. */
final class SubchartScenario {
  private static final String KCAT = "kcat -m 30 -b shop-barnabas" + DOMAIN + ":9092 ";
  // Below the limit of a Job, so that Helm says what it was waiting for.
  private static final String WAIT = " --wait --timeout 290s";
  private static final String INSTALL = "helm install shop ./shop -f values.yaml";
  private static final String UPGRADE = "helm upgrade shop ./shop -f values.yaml";
  private static final String UNINSTALL = HelmRelease.uninstall("shop");
  private static final String VALUES =
      """
      needs: payments
      global: {imageRegistry: mirror.example.com, imagePullSecrets: [pull]}
      barnabas:
        replicas: 3
        topics: {orders: {partitions: 1}, payments: {partitions: 1}}
        config: {remote.backup.max.lag.ms: 10000, remote.log.manager.task.interval.ms: 1000, offsets.topic.num.partitions: 3}
        tieredStorage: {url: 's3://barnabas/shop', endpoint: 'http://10.244.0.1:9000', region: us-east-1, secret: bucket}
        backup: {keySecret: backup}
        pod:
          labels: {sidecar.istio.io/inject: 'true'}
          env: [{name: AWS_EC2_METADATA_DISABLED, value: 'true'}]
      """;

  private SubchartScenario() {}

  public static void main(String[] arguments) throws Exception {
    Files.writeString(Path.of("values.yaml"), VALUES);
    type(
        """
        kubectl label --overwrite namespace default pod-security.kubernetes.io/enforce=privileged
        kubectl create -f mesh.yaml
        { while sleep 1; do kubectl get services -o 'jsonpath={..port}' > mesh/next && mv mesh/next mesh/named-ports; done; } > /dev/null 2>&1 &
        kubectl create secret generic bucket --from-literal=AWS_ACCESS_KEY_ID=test-key --from-literal=AWS_SECRET_ACCESS_KEY=test-secret
        openssl rand -base64 32 > key; kubectl create secret generic backup --from-file=key
        mkdir -p shop/charts; build/archive/chart ghcr.io/example/barnabas shop/charts
        """);
    try (S3Server store = S3Server.start(S3Server.Kind.S3PROXY, Path.of("s3"))) {
      offer(store);
      type(INSTALL + WAIT);
      type("seq 3 | " + KCAT + "-P -t orders");
      assertThat(
              type(
                  "kubectl get pod shop-barnabas-0 -o 'jsonpath={.spec.containers[0].image} {..imagePullSecrets}'"))
          .startsWith("mirror.example.com/example/barnabas:")
          .contains("pull");
      assertThat(type(KCAT + "-q -G till -X auto.offset.reset=earliest -c 2 orders"))
          .isEqualTo("1\n2");
      maintain();
      restore(store);
    }
  }

  private static void maintain() throws Exception {
    type(UPGRADE + " --set 'barnabas.maintenance={shop-barnabas-1}'");
    assertThat(exec(1, "barnabas verify /var/lib/barnabas/data")).doesNotContain("running");
    assertThat(exec(1, "kafka-storage.sh info -c /run/barnabas/server.properties"))
        .contains("node.id=1");
    type("echo 4 | " + KCAT + "-P -t payments");
    type(UPGRADE + " --set 'barnabas.maintenance={shop-barnabas-1},barnabas.replicas=4'", 1);
    awaitLog("job/shop-barnabas-before", "during the maintenance");
    type(UPGRADE + WAIT);
  }

  private static void restore(S3Server store) throws Exception {
    type(UPGRADE + " --set barnabas.restore.id=first" + WAIT, 1);
    awaitLog("job/shop-barnabas-before", "A restore needs a new install");

    assertThat(
            exec(
                0,
                "barnabas backup --bootstrap-server shop-barnabas"
                    + DOMAIN
                    + ":9092 --command-config /run/barnabas/client.properties"))
        .contains("is complete");
    type("echo 5 | " + KCAT + "-P -t payments"); // left to the shutdown
    type(UNINSTALL + "; kubectl delete pvc --all");
    withdraw(store);
    type(INSTALL + " --no-hooks");
    awaitLog("shop-barnabas-0", "can't be checked for a backup");
    offer(store);
    awaitLog("shop-barnabas-0", "the bucket has a backup");
    type(UNINSTALL + "; " + INSTALL + " --set barnabas.restore.id=first" + WAIT);
    assertThat(type(KCAT + "-C -q -e -t orders")).isEqualTo("1\n2\n3");
    assertThat(type(KCAT + "-q -G till -c 1 orders")).isEqualTo("3");
    assertThat(type(KCAT + "-C -q -e -t payments")).isEqualTo("4\n5");

    type(UPGRADE + " --set barnabas.restore.id=first,barnabas.restore.without={orders}", 1);
    type(UPGRADE + WAIT + "; helm rollback shop 1" + WAIT);

    // After the restore, restore.id is no longer needed, even if a volume is lost.
    type(UNINSTALL + "; kubectl delete pvc data-shop-barnabas-0; " + INSTALL + WAIT);
    assertThat(type(KCAT + "-C -q -e -t orders")).isEqualTo("1\n2\n3");
  }

  private static String exec(int broker, String line) {
    return type("kubectl exec shop-barnabas-%d -c barnabas -- %s".formatted(broker, line));
  }
}
