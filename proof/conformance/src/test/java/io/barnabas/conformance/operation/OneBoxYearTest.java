package io.barnabas.conformance.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.archive.Layout;
import io.barnabas.conformance.archive.PageCommands;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A year of one small machine that grows to three, with the manual's commands, under barnabas
 * trial. Each machine is a folder and a loopback address.
 */
@Tag("long")
@Timeout(1200)
class OneBoxYearTest {
  private static final String AS_ADMIN = " --command-config config/security/client.properties";
  private static final String CLUSTER = "operations/cluster.md";
  private static final int LONGEST_PAUSE_MS = 10_000;

  @TempDir Path folder;
  private final int port = Ports.free(2);
  private final Map<Integer, Layout> machines = new TreeMap<>();
  private final Map<String, Process> trials = new TreeMap<>();

  @AfterEach
  void stop() throws IOException {
    trials.values().forEach(Process::destroyForcibly);
    machines.keySet().forEach(it -> typed(it, "SIGNAL=KILL bin/kafka-server-stop.sh"));
    machines.keySet().forEach(this::stop);
    Command.run("", List.of("umount", "--lazy", folder.resolve("kafka1/data").toString()));
  }

  @Test
  void noRecordIsLostAndNoPauseIsLong() throws Exception {
    install(1);
    assumeTrue(
        typed(1, "mkdir data && mount -t tmpfs -o size=400m tmpfs data && kcat -V").exitCode() == 0,
        "this needs kcat, and the right to mount a small disk");
    start(1);
    beginTrial("open", "");
    declare();
    flood();
    secure();
    grow();
    rotate();
    replaceDisk(2);
    replaceDisk(1);
    for (int machine = 1; machine <= 3; machine++) {
      succeeded(3, mayStop(machine));
      restart(machine);
    }
    succeeded(3, mayStop(1));
    endTrial("secured");
    assertThat(
            succeeded(
                1,
                "bin/barnabas trial --bootstrap-server kafka2:9092 --check trial-open.ledger"
                    + AS_ADMIN))
        .contains("PASSED");
    assertThat(succeeded(1, "kcat -C -e -q -b kafka3:9092 -t orders -F shop.conf"))
        .isEqualTo("first\n");
  }

  private void declare() throws IOException {
    String page = PageCommands.text("docs/operations/provisioning.md");
    Files.writeString(home(1).resolve("cluster.yaml"), PageCommands.block(page, "topics:"));
    succeeded(1, "mkdir secrets; echo 'first secret' > secrets/shop-login");
    // Without an authorizer, the cluster takes all but the ACLs.
    assertThat(typed(1, manual("operations/provisioning.md", "--execute")).errors())
        .contains("barnabas secure");
    succeeded(1, "echo first | kcat -P -b localhost:9092 -t orders");
  }

  private void flood() {
    String flood =
        "yes %s | head -c 500000000 | kcat -P -b localhost:9092 -t readings -X retries=0"
            .formatted("x".repeat(10_000));
    assertThat(typed(1, flood + " 2>&1 | tail -n 1").output()).contains("Delivery failed");
    assertThat(typed(1, manual("operations/production.md", "doctor")).output())
        .contains("readings");
    succeeded(
        1, manual("operations/disk-space.md", "retention.bytes").replace("500000000", "20000000"));
    succeeded(1, "echo again | kcat -P -b localhost:9092 -t readings -X message.timeout.ms=10000");
  }

  private void secure() throws Exception {
    succeeded(1, "bin/barnabas secure --keep-open");
    restart(1);
    succeeded(1, manual("operations/provisioning.md", "--execute") + AS_ADMIN);
    succeeded(
        1,
        """
        set -e
        bin/kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type users --entity-name trial --add-config 'SCRAM-SHA-512=[password=trial-secret]' %1$s
        bin/kafka-acls.sh --bootstrap-server localhost:9092 --add --allow-principal User:trial --operation All --topic '*' --group '*' %1$s
        sed 's/username=.*/username="trial" password="trial-secret";/' config/security/client.properties > trial.properties
        """
            .formatted(AS_ADMIN));
    beginTrial("secured", "--command-config trial.properties");
    endTrial("open");
    eventually(1, "bin/barnabas secure --finish");
    restart(1);
  }

  private void grow() throws IOException {
    assertThat(typed(1, mayStop(1).replace("600", "0")).output()).contains("Do not stop node 1");
    String said = succeeded(1, manual(CLUSTER, "cluster init"));
    String token = found("--token (\\S+)", said);
    install(2);
    install(3);
    String join = manual(CLUSTER, "join --token").replace("TOKEN", token);
    assertThat(typed(2, join + " kafka2").errors()).contains("barnabas cluster init");
    succeeded(1, found("Restart this node now:\n(.*)", said));
    awaitAnswer(1);
    start(3); // as a package does
    // Here all three names are this machine's, so each must say which it is.
    succeeded(2, join + " kafka2");
    assertThat(succeeded(3, join + " kafka3")).contains("is now in", "has joined");
    assertThat(succeeded(3, join + " kafka3")).contains("has joined");
    assertThat(
            succeeded(
                2,
                "bin/kafka-metadata-quorum.sh --bootstrap-server kafka2:9092"
                    + AS_ADMIN
                    + " describe --replication"))
        .containsOnlyOnce("Leader")
        .doesNotContain("Observer")
        .hasLineCount(4);
    // The same line on the wrong machine changes nothing.
    assertThat(succeeded(3, manual(CLUSTER, "cluster init"))).doesNotContain("Restart");
    for (int machine = 1; machine <= 3; machine++) {
      succeeded(
          machine,
          "grep '^controller.quorum.bootstrap' config/server.properties | grep kafka1 | grep kafka2 | grep kafka3");
    }
    assertThat(typed(1, mayStop(1).replace("600", "0")).output()).contains("cluster replicate");
    assertThat(
            succeeded(1, manual(CLUSTER, "replicate --bootstrap-server kafka1:9092\n") + AS_ADMIN))
        .contains("All topics have at least 3 replicas");
  }

  private void rotate() {
    succeeded(1, "bin/barnabas secure --rotate nodes");
    String copy =
        "for n in 2 3; do cp config/security/node-passwords ../kafka$n/config/security; done";
    succeeded(1, copy);
    eventually(1, "bin/barnabas secure --finish");
    succeeded(1, copy);
    machines.keySet().forEach(it -> succeeded(it, "bin/barnabas secure"));
    succeeded(
        1,
        """
        set -e
        echo 'second secret' > secrets/shop-login
        %s
        sed 's/username=.*/username=shop/; s/password=.*/password=second secret/' config/security/kcat.conf > shop.conf
        """
            .formatted(manual("operations/provisioning.md", "--execute") + AS_ADMIN));
    // A user who sees only some topics can't know.
    succeeded(
        1,
        """
        set -e
        bin/kafka-acls.sh --bootstrap-server kafka1:9092 --add --allow-principal User:shop --operation Describe --operation DescribeConfigs --cluster %s
        sed 's/username=.*/username="shop" password="second secret";/' config/security/client.properties > shop.properties
        """
            .formatted(AS_ADMIN));
    assertThat(typed(1, mayStop(2).replace(AS_ADMIN, " --command-config shop.properties")).errors())
        .contains("hidden from this user");
  }

  private void replaceDisk(int machine) {
    succeeded(3, mayStop(machine));
    stop(machine);
    succeeded(machine, "find data -mindepth 1 -delete");
    assertThat(typed(3, mayStop(3).replace("600", "0")).output()).contains("Do not stop node 3");
    start(machine);
  }

  private String mayStop(int machine) {
    return manual(CLUSTER, "may-stop --bootstrap")
            .replace("kafka1:9092", "kafka1:9092,kafka3:9092")
            .replace("--node 2", "--node " + machine)
        + AS_ADMIN;
  }

  private void install(int machine) throws IOException {
    machines.put(machine, Layout.in(home(machine), port));
    if (machine > 1) {
      // A real machine has its own localhost.
      succeeded(
          machine,
          "echo 'listeners=PLAINTEXT://kafka%d:9092' >> config/server.properties"
              .formatted(machine));
    }
  }

  private void start(int machine) {
    succeeded(machine, "bin/kafka-server-start.sh -daemon config/server.properties");
    awaitAnswer(machine);
  }

  private void awaitAnswer(int machine) {
    eventually(
        machine,
        "bin/kafka-topics.sh --bootstrap-server kafka%d:9092 --list $(test -e config/security && echo%s)"
            .formatted(machine, AS_ADMIN));
  }

  private void stop(int machine) {
    typed(machine, "while bin/kafka-server-stop.sh; do sleep 0.1; done");
  }

  private void restart(int machine) {
    stop(machine);
    start(machine);
  }

  private void beginTrial(String name, String options) throws IOException {
    String line =
        "exec bin/barnabas trial --bootstrap-server localhost:9092 --rate 50 --record-size 100 --topic trial-%s %s > %1$s.said 2>&1"
            .formatted(name, options);
    trials.put(
        name, new ProcessBuilder("sh", "-c", local(line)).directory(home(1).toFile()).start());
    eventually(1, "cat %s.said; [ $(wc -l < %1$s.said) -gt 8 ]".formatted(name));
  }

  private void endTrial(String name) throws InterruptedException {
    trials.get(name).destroy();
    trials.get(name).waitFor();
    String said = succeeded(1, "cat " + name + ".said");
    System.out.println(said);
    assertThat(said).contains("PASSED");
    assertThat(Double.parseDouble(found("Longest pause: +([\\d.,]+) ms", said).replace(",", "")))
        .as(said)
        .isLessThan(LONGEST_PAUSE_MS);
  }

  /** The first command of a page that has these words. */
  private static String manual(String page, String words) {
    try {
      return PageCommands.text("docs/" + page)
          .lines()
          .filter(it -> it.startsWith("bin/") && (it + "\n").contains(words))
          .findFirst()
          .orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String found(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return matcher.group(1);
  }

  private Path home(int machine) {
    return folder.resolve("kafka" + machine);
  }

  private String local(String line) {
    return line.replaceAll("(?<![\\w-])(?<![^/]/)kafka(?=[123]\\b)", "127.0.0.")
        .replace(":9092", ":" + port);
  }

  private Command typed(int machine, String line) {
    try {
      return machines
          .get(machine)
          .typed("export KAFKA_OPTS=-XX:TieredStopAtLevel=1\n" + local(line));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String succeeded(int machine, String line) {
    Command result = typed(machine, line);
    assertThat(result.exitCode()).as("%s\n%s%s", line, result.output(), result.errors()).isZero();
    return result.output();
  }

  private void eventually(int machine, String line) {
    Eventually.holds(
        () -> typed(machine, line).exitCode() == 0,
        () -> typed(machine, line + "; tail -n 30 logs/server.log"));
  }
}
