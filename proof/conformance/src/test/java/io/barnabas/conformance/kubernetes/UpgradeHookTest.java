package io.barnabas.conformance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the pre-upgrade hook, as Helm renders it, against a fake cluster. */
class UpgradeHookTest {
  private static final Path CHART = Programs.CHECKOUT.resolve("charts/barnabas");
  private static final String CLUSTER = "replicas=3,auth.adminSecret=s";
  private static final String USERS =
      "users.ann.secret=s,users.old.deleted=true,"
          + "users.ann.acls[0].type=Topic,users.ann.acls[0].name=t,users.ann.acls[0].operations={Read}";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      users.bob.secret=s | | users.ann is gone from the values
      allowRemoving={users.ann} | |
      users.ann.deleted=true | |
      USERS,image.tag=next | 1 | down: kafka-1.
      USERS,image.tag=next | 2 |
      USERS,image.tag=next,allowDowntime=true | 0 |
      USERS,replicas=4 | 0 |
      USERS,image.tag=next | |
      USERS,topics.more.partitions=1 | 0 |
      USERS,storage.size=50Gi | 0 |
      USERS,serviceAccountAnnotations.role=next | 0 |
      USERS,maintenance={kafka-0},storage.size=50Gi | 0 |
      USERS,maintenance={kafka-0},replicas=4 | | during the maintenance
      USERS,maintenance={kafka-0},image.tag=next | | during the maintenance
      auth.adminSecret= | | cannot talk to nodes with SASL_PLAINTEXT
      USERS,config.authorizer\\.class\\.name=com.example.Opa | |
      USERS,config.authorizer\\.class\\.name= | | would turn off: authorizer
      USERS,controllers.replicas=3 | | cannot change from 0 to 3
      """)
  void anUpgradeIsRefusedOnlyWhereItWouldDoHarm(String change, String down, String refusal)
      throws IOException {
    assertOutcome(
        change, "barnabas() { printf '%s'; }".formatted(down == null ? "" : down + "\\n"), refusal);
  }

  /** The installed release lacks some keys, and {@code barnabas pod older} has some outcome. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      OLD_CHART | true | image.tag=next |
      OLD_CHART | echo 1 | image.tag=next | only a cluster of 0.7.0 or later
      OLD_CHART | echo 1; false | allowDowntime=true | only a cluster of 0.7.0 or later
      OLD_CHART | false | image.tag=next | can't be asked for their release
      OLD_CHART | false | allowDowntime=true |
      OLD_CHART OLD_PROTECTION OLD_PODS | true | allowDowntime=true | only a cluster of 0.7.0 or later
      NOTHING | false | image.tag=next |
      """)
  void aClusterBeforeThePreviousReleaseIsNotRolled(
      String lacking, String older, String change, String refusal) throws IOException {
    assertOutcome(
        "USERS," + change,
        "unset %s; barnabas() { if [[ $* == *older ]]; then %s; fi; }".formatted(lacking, older),
        refusal);
  }

  private void assertOutcome(String change, String cluster, String refusal) throws IOException {
    String installed = render(USERS);
    String hook =
        render(change.replace("USERS", USERS))
            .split("name: kafka-before\n", 2)[1]
            .split("\n---", 2)[0];
    Files.writeString(
        folder.resolve("declared.json"),
        lines("declared.json: \"(.*)\"", "$1", installed).replace("\\\"", "\""));
    String script =
        String.join(
            "\n",
            lines("(?m)^  ([A-Z_]+): (.*)", "OLD_$1=$2", installed),
            lines("- \\{name: (\\w+), value: (.*)}", "$1=$2", hook),
            "ADMIN_PASSWORD=secret; getent() { false; }",
            cluster,
            Files.readString(CHART.resolve("files/client.sh"))
                .replaceAll("(?m)^(run|release)=.*", "$1=" + folder),
            Files.readString(CHART.resolve("files/before.sh")));

    Command result = Command.run("", List.of("bash", "-c", script));

    assertThat(result.exitCode()).as("%s", result).isEqualTo(refusal == null ? 0 : 1);
    assertThat(result.errors()).contains(refusal == null ? "" : refusal);
  }

  private static String lines(String pattern, String replacement, String text) {
    return String.join(
        "\n",
        Pattern.compile(pattern)
            .matcher(text)
            .results()
            .map(it -> it.group().replaceFirst(pattern, replacement))
            .toList());
  }

  private static String render(String values) throws IOException {
    Command result =
        Command.run(
            "",
            List.of(
                Programs.helm().resolve("helm").toString(),
                "template",
                "kafka",
                CHART.toString(),
                "--show-only=templates/hooks.yaml",
                "--set=" + CLUSTER + "," + values));
    assertThat(result.exitCode()).as("%s", result).isZero();
    return result.output();
  }
}
