package io.barnabas.conformance.kubernetes;

import static io.barnabas.conformance.kubernetes.HelmRelease.DOMAIN;
import static io.barnabas.conformance.kubernetes.HelmRelease.SERVERS;
import static io.barnabas.conformance.kubernetes.HelmRelease.offer;
import static io.barnabas.conformance.kubernetes.HelmRelease.type;
import static io.barnabas.conformance.kubernetes.HelmRelease.whileForwarding;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.PageCommands;
import io.barnabas.conformance.cluster.TransactionalLoad;
import io.barnabas.conformance.store.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Follows the manual's page on Kubernetes, on a cluster that the previous release has begun. */
final class PageScenario {
  private static final String OWN_VALUES =
      """
      image: {repository: registry.example.com/barnabas}
      tieredStorage: {url: 's3://barnabas/kafka', endpoint: 'http://10.244.0.1:9000', region: us-east-1, secret: bucket}
      pod: {env: [{name: AWS_EC2_METADATA_DISABLED, value: 'true'}]}
      """;
  private static final String AS_SHOP =
      "kcat -X security.protocol=SASL_SSL -X ssl.ca.location=ca.crt -X sasl.mechanism=SCRAM-SHA-512"
          + " -X sasl.username=shop -X sasl.password=open-sesame -m 30 -t orders -b "
          + SERVERS;
  private static final String COUNT = " -C -eq -f '%p %o\\n' | wc -l";

  private PageScenario() {}

  public static void main(String[] arguments) throws Exception {
    upgradeUnderLoad();
    String count = type("kcat -t orders -b " + SERVERS + COUNT);
    assertThat(Integer.parseInt(count)).isPositive();
    assertThat(
            whileForwarding(
                block("port-forward"),
                "curl -sS localhost:8048/api/topics; kcat -L -b localhost:19092"))
        .contains("\"name\":\"orders\"", "broker 2 at localhost:19094");
    assertThat(type(block("maintenance={kafka-1}"))).doesNotContain("running");

    try (S3Server store = S3Server.start(S3Server.Kind.S3PROXY, Path.of("s3"))) {
      offer(store);
      secure();
      assertThat(type(block("kafka-topics.sh --list"))).contains("orders");
      assertThat(type(AS_SHOP + COUNT)).isEqualTo(count);
      type(block("restore.id=may-4"));
      assertThat(type(AS_SHOP + COUNT)).isEqualTo(count);
    }
  }

  private static void upgradeUnderLoad() throws Exception {
    String install = block("helm install kafka charts/barnabas --wait");
    type(
        "mkdir old; tar -zxf released/$(cut -c 1-8 build/previous-release).tgz -C old; cd old; "
            + install.strip()
            + " --set topics.orders.partitions=3");
    String images =
        "kubectl get pods -l app.kubernetes.io/component=broker -o jsonpath={..spec..image}";
    String before = type(images);
    try (TransactionalLoad load = new TransactionalLoad(SERVERS)) {
      load.awaitCommits(5);
      Files.writeString(Path.of("values.yaml"), block("num.partitions: 6"));
      type(install.strip().replace("install", "upgrade") + " -f values.yaml");
      assertThat(type(images).split(" ", -1)).hasSize(3).doesNotContain(before.split(" ", -1));
      load.awaitCommits(5);
      load.assertExactlyOnce();
    }
  }

  /** The page says to uninstall for that. */
  private static void secure() throws IOException {
    type(
        """
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout ca.key -out ca.crt
        openssl req -x509 -CA ca.crt -CAkey ca.key -newkey rsa:2048 -nodes -subj /CN=kafka -keyout tls.key -out tls.crt \
          -addext 'subjectAltName=DNS:kafka%1$s,DNS:*.kafka-nodes%1$s' -addext basicConstraints=CA:FALSE
        echo open-sesame > password; kubectl create secret generic shop-login --from-file=password
        kubectl create secret generic bucket --from-literal=AWS_ACCESS_KEY_ID=test-key --from-literal=AWS_SECRET_ACCESS_KEY=test-secret
        """
            .formatted(DOMAIN));
    type(block("secret generic kafka-tls") + block("secret generic kafka-backup"));
    Files.writeString(
        Path.of("values.yaml"),
        OWN_VALUES
            + block("num.partitions: 6")
            + block("adminSecret: kafka-admin")
            + block("secret: shop-login")
            + block("keySecret: kafka-backup"));
    type(block("kubectl delete pods"));
  }

  private static String block(String words) throws IOException {
    return PageCommands.block(Files.readString(Path.of("docs/kubernetes.md")), words);
  }
}
