package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Secures three nodes and rotates all their secrets, while barnabas trial and kcat write. */
@Tag("long")
@Timeout(1200)
class LiveSecuringTest {
  private static final String AS_ADMIN =
      " --bootstrap-server SERVERS --command-config config/security/client.properties";

  @TempDir Path folder;
  private ThreeNodes nodes;
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void stop() {
    started.forEach(it -> it.descendants().forEach(ProcessHandle::destroyForcibly));
    started.forEach(Process::destroyForcibly);
    if (nodes != null) {
      nodes.close();
    }
  }

  @Test
  void noWriteFails() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/kcat")), "kcat is not installed");
    nodes = new ThreeNodes(folder);
    nodes.start();
    Load open = new Load("open", "", "");

    nodes.succeeded(0, "bin/barnabas secure --keep-open");
    nodes.succeeded(1, "bin/barnabas secure --keep-open"); // too early: without the folder
    nodes.share("security");
    assertThat(nodes.succeeded(1, "bin/barnabas secure --keep-open")).contains("another password");
    nodes.succeeded(2, "bin/barnabas secure --keep-open");
    nodes.restart(0);
    String subjects = "curl -sS --noproxy '*' localhost:%d/subjects".formatted(nodes.port(0) + 4);
    Eventually.holds(
        () -> nodes.typed(0, subjects).output().equals("[]"), () -> nodes.typed(0, subjects));
    assertThat(nodes.typed(0, "bin/barnabas secure --rotate nodes").errors())
        .contains("End that first");
    assertThat(nodes.typed(0, "bin/barnabas secure --finish").errors())
        .contains("nothing was changed");
    nodes.restart(1);
    nodes.restart(2);
    assertThat(nodes.typed(0, "bin/barnabas doctor" + AS_ADMIN).output())
        .contains("still without a login: 127.0.0.1 (client id rdkafka)")
        .doesNotContain("still without a login: 127.0.0.1 (client id broker", "client id raft");
    assertThat(nodes.typed(0, "bin/barnabas secure --finish").errors())
        .contains("nothing was changed", "barnabas-trial");

    Load first = loadOf("shop");
    open.end();
    Eventually.holds(
        () -> nodes.typed(0, "bin/barnabas secure --finish").exitCode() == 0,
        () -> nodes.typed(0, "bin/barnabas secure --finish"));
    nodes.succeeded(1, "bin/barnabas secure --finish");
    nodes.succeeded(2, "bin/barnabas secure --finish");
    ThreeNodes.ALL.forEach(nodes::restart);
    for (int id : ThreeNodes.ALL) {
      assertThat(nodes.typed(0, "kcat -L -m 1 -b localhost:" + nodes.port(id)).exitCode())
          .isNotZero();
    }

    rotateSecrets();
    Load second = loadOf("shop-2");
    first.end();
    changeOwnPasswordOnAnotherNode();
    second.end();
  }

  private void rotateSecrets() {
    String oldNodes = nodes.succeeded(0, "cat config/security/node-passwords");
    nodes.succeeded(0, "bin/barnabas secure --rotate nodes");
    assertThat(nodes.typed(0, "bin/barnabas secure --finish").errors())
        .contains("nothing was changed");
    nodes.share("security/node-passwords");
    Eventually.holds(
        () -> nodes.typed(0, "bin/barnabas secure --finish").exitCode() == 0,
        () -> nodes.typed(0, "bin/barnabas secure --finish"));
    nodes.share("security/node-passwords");
    assertThat(nodes.succeeded(2, "cat config/security/node-passwords")).doesNotContain(oldNodes);

    assertThat(
            nodes
                .typed(
                    2,
                    "mv config/security/node-passwords aside; bin/barnabas secure; mv aside config/security/node-passwords")
                .errors())
        .contains("node-passwords is missing");

    nodes.succeeded(1, "bin/barnabas secure --rotate admin");
    assertThat(nodes.typed(0, "bin/kafka-topics.sh 2>&1 --list" + AS_ADMIN).output())
        .contains("the user admin or its password");
    nodes.succeeded(
        1,
        "cp config/security/client.properties config/security/kcat.conf ../node-0/config/security");

    for (int id : ThreeNodes.ALL) {
      nodes.succeeded(id, "bin/barnabas secure");
      String renewed = "grep -q 'TLS uses the new content' logs/server.log";
      Eventually.holds(() -> nodes.typed(id, renewed).exitCode() == 0, () -> renewed);
    }
    nodes.restart(2);
    nodes.succeeded(0, "bin/kafka-topics.sh --list" + AS_ADMIN);
  }

  /** The first user's last act. Each console knows all users, and keeps its own changes. */
  private void changeOwnPasswordOnAnotherNode() {
    String curl = "curl -sS --noproxy '*' -b jar -c jar ";
    String login = curl + "%s/api/session -d '{\"user\":\"shop\",\"password\":\"%s\"}'";
    nodes.succeeded(
        0,
        "bin/kafka-acls.sh --add --allow-principal User:shop --operation Alter --cluster"
            + AS_ADMIN);
    assertThat(nodes.succeeded(0, login.formatted(nodes.console(1), "shop-secret"))).isEmpty();
    assertThat(
            nodes.succeeded(
                0,
                curl
                    + nodes.console(1)
                    + "/api/password -d '{\"old\":\"shop-secret\",\"password\":\"another one\"}'"))
        .isEmpty();
    nodes.restart(1);
    for (int id : List.of(0, 2, 1)) {
      assertThat(nodes.succeeded(0, login.formatted(nodes.console(id), "shop-secret")))
          .contains("is wrong");
      assertThat(nodes.succeeded(0, login.formatted(nodes.console(id), "another one"))).isEmpty();
    }
    assertThat(nodes.succeeded(0, curl + nodes.console(1) + "/api/audit"))
        .contains("set the password of shop");
  }

  private Load loadOf(String user) throws IOException {
    nodes.succeeded(
        0,
        """
        set -e
        bin/kafka-configs.sh --alter --entity-type users --entity-name %1$s --add-config 'SCRAM-SHA-512=[password=%1$s-secret]' %2$s
        bin/kafka-acls.sh --add --allow-principal User:%1$s --operation All --topic '*' --group '*' %2$s
        sed 's/username=.*/username="%1$s" password="%1$s-secret";/' config/security/client.properties > %1$s.properties
        sed 's/username=.*/username=%1$s/; s/password=.*/password=%1$s-secret/' config/security/kcat.conf > %1$s.conf
        """
            .formatted(user, AS_ADMIN));
    return new Load(user, "--command-config " + user + ".properties", "-F " + user + ".conf");
  }

  /** A trial and a kcat, each on a topic of its own. */
  private final class Load {
    private final String name;
    private final String kcatOptions;
    private final Process trial;
    private final Process kcat;

    Load(String name, String trialOptions, String kcatOptions) throws IOException {
      this.name = name;
      this.kcatOptions = kcatOptions;
      trial =
          start(
              "trial",
              "exec bin/barnabas trial --bootstrap-server SERVERS --rate 50 --topic trial-%s %s"
                  .formatted(name, trialOptions));
      // Lines of 2 kB, since kcat reads its input in blocks.
      kcat =
          start(
              "kcat",
              "n=0; until [ -e %1$s.end ]; do n=$((n+1)); printf '%%s%%2000s\\n' $n ''; echo $n > %1$s.count; sleep 0.1; done | kcat -P -b SERVERS -t kcat-%1$s %2$s"
                  .formatted(name, kcatOptions));
      Eventually.holds(() -> said("trial").lines().count() > 8, () -> said("trial"));
    }

    private Process start(String tool, String line) throws IOException {
      started.add(
          new ProcessBuilder("sh", "-c", line.replace("SERVERS", nodes.servers()))
              .directory(nodes.home(0).toFile())
              .redirectErrorStream(true)
              .redirectOutput(nodes.home(0).resolve(name + "." + tool).toFile())
              .start());
      return started.getLast();
    }

    private String said(String tool) {
      return nodes.succeeded(0, "cat " + name + "." + tool);
    }

    void end() throws InterruptedException {
      nodes.succeeded(0, "touch " + name + ".end");
      trial.destroy();
      trial.waitFor();
      assertThat(said("trial")).contains("Not acknowledged:  0 records", "PASSED");
      assertThat(kcat.waitFor()).as(said("kcat")).isZero();
      assertThat(
              nodes.succeeded(
                  0,
                  "kcat -C -e -q -b SERVERS -t kcat-%s %s | sort -u | wc -l"
                      .formatted(name, kcatOptions)))
          .isEqualTo(nodes.succeeded(0, "cat " + name + ".count"));
    }
  }
}
