package io.barnabas.conformance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lints and renders the chart. {@link KubernetesTest} runs it. */
class ChartTest {
  private static final String CHART = "../../charts/barnabas";
  private static final String OPTIONS = "--values=" + Programs.RESOURCES.resolve("options.yaml");
  private static final String MONITORED =
      "--set=monitoring.serviceMonitor=true,monitoring.alertRules=true,monitoring.loginSecret=login";
  private static final String NODES = "--show-only=templates/nodes.yaml";

  private static Path helm;

  @BeforeAll
  static void install() throws IOException {
    helm = Programs.helm().resolve("helm");
  }

  @Test
  void lintFindsNothing() throws IOException {
    assertThat(output("lint", "--strict")).contains("0 chart(s) failed");
    assertThat(output("lint", "--strict", OPTIONS, MONITORED)).contains("0 chart(s) failed");
  }

  @Test
  void theImageIsOfThisVersion() throws IOException {
    String version = found("<version>(.*?)<", "pom.xml").getFirst();
    assertThat(output("template", NODES)).contains("image: \"barnabas:" + version + "\"");
  }

  /** Existing volumes would reject a different cluster id. */
  @Test
  void theClusterIdNeverChanges() throws IOException {
    String id = "e118a144be7804f6a7316A";
    assertThat(output("template", "--name-template=kafka", "--namespace=default")).contains(id);
    assertThat(output("template", "--name-template=kafka", "--namespace=other")).doesNotContain(id);
  }

  @Test
  void scalingAndDeclaringChangeNoPod() throws IOException {
    assertThat(output("template", NODES, OPTIONS, "--set=replicas=4,topics.more.partitions=1"))
        .isEqualTo(
            output("template", NODES, OPTIONS, "--set=replicas=3")
                .replaceFirst("replicas: 3", "replicas: 4"));
  }

  @Test
  void maintenanceChangesNoPod() throws IOException {
    assertThat(output("template", NODES, "--set=maintenance={all},allowRemoving={tls}"))
        .isEqualTo(output("template", NODES));
    assertThat(output("template", "--set=maintenance={release-name-0}"))
        .contains("maintenance: \"release-name-0.release-name-nodes.");
  }

  @Test
  void aRestoreHasAnIdOfItsOwnWithTheReleasesPrefix() throws IOException {
    String restore = "--set=tieredStorage.url=s3://b,backup.keySecret=k,restore.id=";
    List<String> ids = new ArrayList<>();
    for (String id : List.of("a", "20261229")) {
      String nodes =
          output("template", "--name-template=kafka", "--namespace=default", NODES, restore + id);
      ids.add(nodes.replaceFirst("(?s).*CLUSTER_ID, value: \"(\\w+)\".*", "$1"));
    }
    assertThat(ids)
        .doesNotHaveDuplicates()
        .doesNotContain("e118a144be7804f6a7316A")
        .allMatch(it -> it.matches("e118a144be7\\w{10}A"));
  }

  @Test
  void globalValuesAndOverridesCount() throws IOException {
    assertThat(
            output(
                "template",
                "--set=fullnameOverride=bus,image.repository=ghcr.io/a/b,image.pullSecrets={own}",
                "--set=global.imageRegistry=r.example.com:5000,global.imagePullSecrets[0].name=all"))
        .contains("image: \"r.example.com:5000/a/b:", "name: \"own\"", "name: \"all\"", "bus-nodes")
        .doesNotContain("ghcr.io", "release-name-");
  }

  @ParameterizedTest
  @CsvSource({
    "--set=replicas=1, true",
    "--set=pod.securityContext=null, false",
    "--set=pod.assignedUser=true, false",
    "--api-versions=security.openshift.io/v1, false"
  })
  void aPlatformMayAssignTheUser(String option, boolean isFixed) throws IOException {
    assertThat(output("template", option).contains("runAsUser")).isEqualTo(isFixed);
  }

  @ParameterizedTest
  @CsvSource({
    "v1.34.9, auto, false",
    "v1.35.0, auto, true",
    "v1.35.3-gke.1200, null, true",
    "v1.35.3+k3s1, auto, true",
    "v1.35.4-eks-1, auto, false",
    "v1.37.0, auto, false",
    "v1.35.0, false, false",
    "v1.36.0, true, true"
  })
  void theChartMayDeletePodsOnlyWhereKubernetesLeavesThemBroken(
      String version, String value, boolean isReplacing) throws IOException {
    String all =
        output("template", "--kube-version=" + version, "--set=replaceBrokenPods=" + value);
    assertThat(all.contains("kind: Role")).isEqualTo(isReplacing);
    assertThat(all.contains("barnabas replace-pods")).isEqualTo(isReplacing);
  }

  /**
   * Each case is the valid configuration closest to a mistake in {@link #aMistakeIsRefusedByName}.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "tieredStorage.secret=s,config.remote\\.storage\\.url=s3://b",
        "backup.keySecret=k,config.remote\\.storage\\.url=gs://b",
        "restore.id=x,tieredStorage.url=s3://b,config.remote\\.backup\\.key=k",
        "replicas=3,topics.orders.replicationFactor=3",
        "external.type=LoadBalancer,external.host=kafka.example.com,external.allowAnonymous=true",
        "auth.adminSecret=s,config.config\\.providers=env\\, dir",
        "auth.adminSecret=s,users.old.deleted=true,console.ingress.host=h",
        "controllers.replicas=1,maintenance={release-name-controller-0}",
        "monitoring.serviceMonitor=true,monitoring.alertRules=true"
      })
  void ordinaryValuesAreNotRefused(String values) throws IOException {
    assertThat(output("template", "--set=" + values)).contains("kind: StatefulSet");
  }

  @Test
  void jobsFollowTheNodesIntoAMeshOnly() throws IOException {
    assertThat(
            output(
                "template",
                "--show-only=templates/hooks.yaml",
                "--set-string=pod.annotations.linkerd\\.io/inject=enabled,pod.annotations.vault=yes",
                "--set-string=jobs.labels.team=shop"))
        .contains("\"linkerd.io/inject\":\"enabled\"", "\"team\":\"shop\"")
        .doesNotContain("vault");
  }

  /**
   * The chart needs a real copy, because {@code cp -r} of the chart would break a symbolic link.
   */
  @Test
  void theChartHasACopyOfTheAlertRules() {
    assertThat(Path.of(CHART, "files/prometheus-alerts.yml"))
        .matches(it -> !Files.isSymbolicLink(it))
        .hasSameTextualContentAs(Programs.CHECKOUT.resolve("config/prometheus-alerts.yml"));
  }

  @Test
  void superUsersMayBeLeftBlank() throws IOException {
    assertThat(output("template", NODES, "--set=auth.adminSecret=s,auth.superUsers=null"))
        .contains("super.users=User:admin;User:barnabas-node\n");
  }

  @Test
  void settingsKeepTheirText() throws IOException {
    assertThat(
            output(
                "template",
                NODES,
                OPTIONS,
                "--set=config.balancer\\.enable=false",
                "--set-literal=config.rule=a\\b\n$(DOMAIN){{ 1 }}"))
        .contains(
            "log.retention.bytes=10000000000\n",
            "balancer.enable=false\n",
            "rule=a\\\\b\\n$$(DOMAIN){{ 1 }}\n");
  }

  @Test
  void everyAlertRuleIsValidAndAboutThisRelease(@TempDir Path folder) throws IOException {
    Programs.assumeWorks("command -v promtool");
    String rendered =
        output("template", MONITORED, "--namespace=shop", "--show-only=templates/monitoring.yaml");
    String rules = rendered.substring(rendered.indexOf("  groups:")).split("\n---", -1)[0];
    int count = found("- alert: (\\w+)", "config/prometheus-alerts.yml").size();
    Path file = Files.writeString(folder.resolve("rules.yml"), rules);
    assertThat(Command.run("", List.of("promtool", "check", "rules", file.toString())).output())
        .contains("SUCCESS: " + count + " rules");
    assertThat(List.of(rules.split("- alert:", -1)).subList(1, count + 1))
        .allMatch(it -> it.contains("{job=\"shop/release-name\""));
    assertThat(rendered).contains("replacement: shop/release-name");
  }

  @Test
  void theManualsValuesRenderTogether(@TempDir Path folder) throws IOException {
    List<String> options = new ArrayList<>();
    for (String values : found("(?s)```yaml\n(.*?)```", "docs/kubernetes.md")) {
      options.add(
          "--values=" + Files.writeString(folder.resolve(options.size() + ".yaml"), values));
    }
    assertThat(output("template", options.toArray(String[]::new)))
        .contains(
            "kind: Ingress",
            "kind: ServiceMonitor",
            "remote.storage.url=s3://",
            "AWS_SECRET_ACCESS_KEY");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      replica=3 | 'replica'
      replicas=2 | replicas must be 1, or 3
      storage.size=20GB | /storage/size
      topics.orders.partition=3 | 'partition'
      topics.orders.replicationFactor=3 | topics.orders.replicationFactor
      config.listeners=x | config.listeners
      users.ann.secret=s | auth.adminSecret
      users.ann.acls[0].type=Topic,users.ann.acls[0].operations={Read} | missing property 'name'
      external.type=NodePort | external.allowAnonymous
      external.type=LoadBalancer,auth.adminSecret=s | external.host
      console.ingress.host=h | console.passwordSecret
      auth.adminSecret=s,console.oidc.issuer=i | issuer, clientId and secret
      console.oidc.issuer=i,console.oidc.clientId=c,console.oidc.secret=s | needs ACLs
      portForward.firstPort=null | firstPort
      external.firstNodePort=null | firstNodePort
      auth.adminSecret=s,config.config\\.providers=env | config.providers must include dir
      backup.keySecret=k | tieredStorage.url
      restore.id=x | backup.keySecret
      restore.allowGaps=true | restore.id
      restore.id=x,restore.at=2026-05-04T09:30 | /restore/at
      maintenance={release-name-1} | release-name-1, which is none of
      tieredStorage.region=r | tieredStorage.url
      """)
  void aMistakeIsRefusedByName(String values, String name) throws IOException {
    Command result = run("template", "--set=" + values);
    assertThat(result.exitCode()).isOne();
    assertThat(result.errors()).contains(name);
  }

  private static List<String> found(String pattern, String file) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(Programs.CHECKOUT.resolve(file)))
        .results()
        .map(it -> it.group(1))
        .toList();
  }

  private static String output(String verb, String... options) throws IOException {
    Command result = run(verb, options);
    assertThat(result.exitCode()).as("%s", result).isZero();
    return result.output();
  }

  private static Command run(String verb, String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of(helm.toString(), verb, CHART));
    command.addAll(List.of(options));
    return Command.run("", command);
  }

  @Test
  void nodesHaveALoginOfTheirOwnWhoseSecretRestartsNoPod() throws IOException {
    String secured = "--set=auth.adminSecret=s";
    assertThat(output("template", secured))
        .contains(
            "kind: Secret",
            "secretName: \"release-name-node-login\"",
            "sasl.node.passwords.location");
    assertThat(output("template", NODES, secured)).isEqualTo(output("template", NODES, secured));
    assertThat(output("template", secured + ",auth.nodeSecret=own"))
        .contains("secretName: \"own\"")
        .doesNotContain("kind: Secret");
  }
}
