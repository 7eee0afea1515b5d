package io.barnabas.conformance.kubernetes;

import static io.barnabas.conformance.kubernetes.HelmRelease.DOMAIN;
import static io.barnabas.conformance.kubernetes.HelmRelease.INSTALL;
import static io.barnabas.conformance.kubernetes.HelmRelease.SERVERS;
import static io.barnabas.conformance.kubernetes.HelmRelease.UPGRADE;
import static io.barnabas.conformance.kubernetes.HelmRelease.assertRefused;
import static io.barnabas.conformance.kubernetes.HelmRelease.await;
import static io.barnabas.conformance.kubernetes.HelmRelease.container;
import static io.barnabas.conformance.kubernetes.HelmRelease.issueCertificate;
import static io.barnabas.conformance.kubernetes.HelmRelease.offer;
import static io.barnabas.conformance.kubernetes.HelmRelease.type;
import static io.barnabas.conformance.kubernetes.HelmRelease.whileForwarding;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.store.S3Server;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Installs the chart with options.yaml, exercises each option from a client, and changes the
 * declared resources.
 */
final class OptionsScenario {
  /**
   * Contains characters that are special to JAAS, properties files, the shell and kafka-configs.sh.
   */
  private static final String PASSWORD = "a\"b\\c,d=$(e) [f];";

  private static final String KCAT =
      "kcat -X security.protocol=SASL_SSL -X ssl.ca.location=ca.crt -X sasl.mechanism=SCRAM-SHA-512"
          + " -X sasl.username=shop -X 'sasl.password="
          + PASSWORD
          + "' -m 30 -t orders -b ";
  private static final String WRITE =
      "echo key:sold | " + KCAT + "kafka-0-external" + DOMAIN + ":9094 -P -K :";
  private static final String CURL = "curl -sSi --cacert ca.crt ";

  private OptionsScenario() {}

  public static void main(String[] arguments) throws Exception {
    Files.writeString(Path.of("password"), PASSWORD + "\n");
    type(
        """
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout ca.key -out ca.crt
        for name in kafka-admin shop prometheus; do kubectl create secret generic $name --from-file=password; done
        kubectl create secret generic bucket --from-literal=AWS_ACCESS_KEY_ID=test-key --from-literal=AWS_SECRET_ACCESS_KEY=test-secret
        """);
    issueCertificate("first");
    type(INSTALL + "-f options.yaml");
    String container = container(0);
    issueCertificate("renewed");

    type(WRITE);
    assertThat(
            whileForwarding(
                "kubectl port-forward kafka-0 19092", KCAT + "localhost:19092 -C -q -c 1"))
        .isEqualTo("sold");
    assertThat(tool("kafka-topics.sh", "--describe --topic orders"))
        .contains(
            "PartitionCount: 2",
            "retention.ms=2592000000",
            "cleanup.policy=compact,delete",
            "retention.bytes=10000000000");
    assertThat(tool("kafka-acls.sh", "--list")).contains("User:prometheus", "PREFIXED", "DENY");
    await(
        "three controllers vote",
        () ->
            tool("kafka-metadata-quorum.sh", "describe --replication")
                    .lines()
                    .filter(it -> it.matches("100[012]\\s.*(Leader|Follower).*"))
                    .count()
                == 3);
    useHttp();
    changeDeclarations();
    rollBackPastAUser();
    declareMistakes();
    rollWhileDown();
    tier();
    assertRefused("--set tls.secret=", "SASL_PLAINTEXT cannot talk to nodes with SASL_SSL");
    await(
        "the new certificate is shown",
        () -> type("openssl s_client -connect " + SERVERS + " < /dev/null").contains("renewed"));
    assertThat(container(0)).isEqualTo(container);
  }

  private static void useHttp() {
    String scrape = CURL + "https://%s.kafka-nodes" + DOMAIN + ":9404/metrics";
    String prometheus = " -u 'prometheus:" + PASSWORD + "'";
    assertThat(type(scrape.formatted("kafka-0"))).startsWith("HTTP/1.1 401");
    assertThat(type(scrape.formatted("kafka-0") + prometheus)).contains("topic=\"orders\"");
    assertThat(type(scrape.formatted("kafka-controller-0"))).doesNotContain("orders");
    assertThat(type(scrape.formatted("kafka-controller-0") + prometheus))
        .contains("activecontrollercount");

    String register =
        CURL
            + "https://kafka"
            + DOMAIN
            + ":8081/subjects/orders-value/versions --json '{\"schema\":\"\\\"long\\\"\"}'";
    assertThat(type(register)).startsWith("HTTP/1.1 401");
    assertThat(type(register + " -u 'shop:" + PASSWORD + "'")).contains("\"id\":1");

    String console =
        CURL
            + "-H 'Host: console.example.com' -H 'Origin: https://console.example.com' https://kafka-console"
            + DOMAIN
            + ":8048";
    String login =
        "{\"user\":\"admin\",\"password\":\"%s\"}"
            .formatted(PASSWORD.replaceAll("[\\\\\"]", "\\\\$0"));
    assertThat(type(console + "/api/topics")).startsWith("HTTP/1.1 401");
    assertThat(type(console + "/api/session --json '" + login + "'"))
        .containsIgnoringCase("Set-Cookie");
  }

  private static void rollWhileDown() throws Exception {
    type(
        "helm upgrade kafka charts/barnabas --reuse-values --set 'maintenance={kafka-controller-0}'");
    await(
        "the controller is missed",
        () -> tool("barnabas doctor", "|| :").contains("Controller 1000 is down"));
    String resumed = "--set-json 'maintenance=[]'";
    assertRefused(resumed + " --set 'config.num\\.partitions=2'", "down: kafka-controller-0.");
    type(UPGRADE + resumed);
  }

  private static void changeDeclarations() {
    type("sed 's/^  prometheus:/  grafana:/' options.yaml > renamed.yaml");
    assertRefused("--reset-values -f renamed.yaml", "users.prometheus is gone from the values");
    type(
        UPGRADE
            + """
        --set 'topics.orders.partitions=3,topics.orders.config.retention\\.ms=-1,users.prometheus.deleted=true' \
        --set-json 'users.shop.acls=[{"type": "Topic", "name": "orders", "operations": ["Read"]}]'
        """);
    assertThat(tool("kafka-topics.sh", "--describe --topic orders"))
        .contains("PartitionCount: 3", "retention.ms=-1");
    assertThat(type(WRITE, 1)).contains("authorization failed");
    assertThat(type(KCAT + SERVERS + " -C -q -c 1")).isEqualTo("sold");
    assertThat(tool("kafka-acls.sh", "--list")).doesNotContain("prometheus", "PREFIXED", "DENY");
    assertThat(tool("kafka-configs.sh", "--describe --entity-type users"))
        .contains("shop")
        .doesNotContain("prometheus");
  }

  private static void rollBackPastAUser() {
    type(
        UPGRADE
            + """
        --set-json 'users.guest={"secret": "shop", "acls": [{"type": "Topic", "name": "orders", "operations": ["Read"]}]}'
        """);
    assertThat(tool("kafka-configs.sh", "--describe --entity-type users")).contains("guest");

    type("helm rollback kafka --wait --timeout 4m");

    assertThat(tool("kafka-configs.sh", "--describe --entity-type users"))
        .contains("shop")
        .doesNotContain("guest");
    assertThat(tool("kafka-acls.sh", "--list")).contains("User:shop").doesNotContain("guest");
  }

  /** Provisions invalid declarations directly, because the Helm hook would retry for a minute. */
  private static void declareMistakes() throws Exception {
    Files.writeString(
        Path.of("bad.json"),
        """
        {"topics": [{"name": "orders", "replicationFactor": 2}, {"name": "typo", "config": {"retension.ms": 1}}, {"name": "good"}],
         "users": [{"name": "ann", "passwordVariable": "UNSET"}, {"name": "bob", "acls": [{"type": "Group", "name": "g", "operations": ["Write"]}]}]}
        """);
    type("kubectl cp bad.json kafka-0:/tmp");
    assertThat(tool("barnabas provision", "--execute /tmp/bad.json || echo status $?"))
        .contains(
            "topics.orders failed: it has fewer than 2",
            "retension.ms",
            "topics.good is applied",
            "users.ann failed: the password is empty",
            "users.bob failed: \"Write\"",
            "status 1");
  }

  private static void tier() throws Exception {
    try (S3Server store = S3Server.start(S3Server.Kind.S3PROXY, Path.of("s3"))) {
      offer(store);
      type(
          UPGRADE
              + """
          --set-json 'topics.old={"config": {"remote.storage.enable": true, "segment.bytes": 1048576}}'
          """);
      type("seq 200000 > numbers");
      tool("kafka-console-producer.sh", "--topic old < numbers");
      await("the bucket has a segment", () -> !type("find s3/data -type f -size +500k").isEmpty());
    }
  }

  private static String tool(String name, String arguments) {
    return type(
        "kubectl exec %s kafka-0 -- %s --bootstrap-server localhost:19092 --command-config /run/barnabas/client.properties %s"
            .formatted(arguments.contains("<") ? "-i" : "", name, arguments));
  }
}
