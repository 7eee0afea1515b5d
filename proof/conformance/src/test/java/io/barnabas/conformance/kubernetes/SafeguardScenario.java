package io.barnabas.conformance.kubernetes;

import static io.barnabas.conformance.kubernetes.HelmRelease.DOMAIN;
import static io.barnabas.conformance.kubernetes.HelmRelease.INSTALL;
import static io.barnabas.conformance.kubernetes.HelmRelease.SERVERS;
import static io.barnabas.conformance.kubernetes.HelmRelease.UNINSTALL;
import static io.barnabas.conformance.kubernetes.HelmRelease.UPGRADE;
import static io.barnabas.conformance.kubernetes.HelmRelease.assertRefused;
import static io.barnabas.conformance.kubernetes.HelmRelease.awaitLog;
import static io.barnabas.conformance.kubernetes.HelmRelease.issueCertificate;
import static io.barnabas.conformance.kubernetes.HelmRelease.type;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests the chart's safeguards on one node, when an operator forgets to pass values. */
final class SafeguardScenario {
  private static final String MUTUAL =
      "--set 'tls.secret=kafka-tls,config.ssl\\.client\\.auth=required,topics.orders.partitions=1'";
  private static final String KCAT = "kcat -t orders -m 30 -b " + SERVERS;
  private static final String TLS = KCAT + " -X security.protocol=SSL -X ssl.ca.location=ca.crt";
  private static final String READ = " -C -q -c 1";

  private SafeguardScenario() {}

  public static void main(String[] arguments) throws Exception {
    type("openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout ca.key -out ca.crt");
    issueCertificate("first");
    type(INSTALL + MUTUAL);
    type(
        "echo sold | "
            + TLS
            + " -X ssl.key.location=tls.key -X ssl.certificate.location=tls.crt -P");

    type("helm upgrade kafka charts/barnabas --reuse-values --set 'maintenance={all}'");
    type(UPGRADE + "--set-json 'maintenance=[]'");

    assertRefused("--reset-values --set 'config.num\\.partitions=2'", "tls,ssl.client.auth");
    assertThat(type(UPGRADE + "--set fullnameOverride=other", 1)).contains("a new, empty one");
    assertThat(type(UPGRADE + "--set storage.size=30Gi", 1)).contains("--cascade=orphan");
    type("kubectl delete statefulset kafka --cascade=orphan");
    assertThat(type(UPGRADE + "--set storage.size=30Gi", 1)).contains("patch pvc data-kafka-0");
    type(UPGRADE + "--set storage.size=20480Mi");

    type(UNINSTALL + "; helm install kafka charts/barnabas --no-hooks");
    awaitLog("kafka-0", "allowRemoving={tls,ssl.client.auth}");
    // Imitate a volume from the 0.3.0 chart, which has no protection file.
    type("mv volumes/*/protection .");
    awaitLog("kafka-0", "allowRemoving={tls}");

    type(UNINSTALL + "; kubectl create secret tls bare --key tls.key --cert tls.crt");
    type(
        INSTALL
            + "--set 'tls.secret=bare,allowRemoving={ssl.client.auth},topics.more.partitions=1'");
    assertThat(type(TLS + READ)).isEqualTo("sold");

    type(
        "kubectl create secret generic console --from-literal=password=open-sesame; "
            + UPGRADE
            + "--set 'tls.secret=,allowRemoving={tls},console.ingress.host=console.example.com,console.passwordSecret=console'");
    assertThat(type(KCAT + READ)).isEqualTo("sold");
    // Enabling authentication can be rolled back if the broker never started with it. Meanwhile the
    // pod can enter maintenance mode.
    type(
        "helm upgrade kafka charts/barnabas --reuse-values --no-hooks"
            + " --set 'auth.adminSecret=console,console.passwordSecret=,config.num\\.partitions=six'");
    awaitLog("kafka-0", "six");
    type("helm upgrade kafka charts/barnabas --reuse-values --set 'maintenance={all}'");
    type("helm rollback kafka 2 --wait --timeout 4m");
    String console = "curl -si kafka-console" + DOMAIN + ":8048/metrics";
    assertThat(type(console)).startsWith("HTTP/1.1 401");
    assertThat(type(console + " -u admin:open-sesame")).contains("topic=\"orders\"");
    assertThat(
            type(
                "curl -s -H 'X-Forwarded-Proto: http' kafka-0.kafka-nodes"
                    + DOMAIN
                    + ":9404/metrics"))
        .contains("topic=\"orders\"");
  }
}
