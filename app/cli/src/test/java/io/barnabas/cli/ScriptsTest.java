package io.barnabas.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts that read properties files themselves, in an installation without a JVM. */
@Tag("slow")
class ScriptsTest {
  @TempDir Path root;

  @BeforeEach
  void install() throws Exception {
    sh("cp -R '" + Path.of("../../bin").toAbsolutePath() + "' .; mkdir conf");
    Files.writeString(
        root.resolve("bin/launch"),
        "root=%s\nlaunch_zookeeper() { cat \"$2\"; }\n".formatted(root));
  }

  private String sh(String script) throws Exception {
    Process process =
        new ProcessBuilder("sh", "-c", script)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output;
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void zooKeeperGetsConfZooCfgHoweverItWasSaved(String charset) throws Exception {
    String text =
        Files.readString(Path.of("src/test/resources/ordinary-files/zoo-trailing-blank.cfg"));
    Files.write(
        root.resolve("conf/zoo.cfg"), ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(charset));
    Path id =
        Files.write(
            Files.createDirectory(root.resolve("data")).resolve("myid"),
            "\uFEFF1 \r\n".getBytes(charset));

    assertThat(sh("bin/zkServer.sh start-foreground")).isEqualTo(text);
    assertThat(id).hasContent("1");
  }

  @ParameterizedTest
  @CsvSource({
    "conf/zoo_sample.cfg, '', 127.0.0.1",
    "conf/zoo_sample.cfg, server.2=node2:2888:3888, 0.0.0.0",
    "config/zookeeper.properties, server.2 = [fd00::2]:2888:3888;2181, 0.0.0.0",
    "conf/zoo_sample.cfg, server.2=127.example.org:2888:3888, 0.0.0.0",
    "conf/zoo_sample.cfg, server.2=localhost:2888:3888, 127.0.0.1",
    "conf/zoo_sample.cfg, server.2=127.0.0.1:2888:3888, 127.0.0.1",
    "conf/zoo_sample.cfg, server.2=127.0.0.2:2888:3888, 127.0.0.2",
    "conf/zoo_sample.cfg, server.2=127.0.0.2:2888:3888\\nensembleClientPortAddress=, 127.0.0.1",
    "conf/zoo_sample.cfg, server.2=[::1]:2888:3888, [::1]",
    "conf/zoo_sample.cfg, server.2=node2:2888:3888\\nclientPortAddress=10.0.0.2, 10.0.0.2",
    "conf/zoo_sample.cfg, server.2=node2:2888:3888\\nensembleClientPortAddress=, 127.0.0.1"
  })
  void zooKeeperLeavesLoopbackOnlyInAnEnsembleOfSeveralMachines(
      String sample, String added, String address) throws Exception {
    String given =
        sh(
            """
            mkdir -p data/zookeeper; echo 2 > data/zookeeper/myid
            { cat '%s'; printf '%s'; } > conf/zoo.cfg
            bin/zkServer.sh start-foreground 2> /dev/null
            """
                .formatted(Path.of("../..", sample).toAbsolutePath(), added));

    Properties settings = new Properties();
    settings.load(new StringReader(given));
    assertThat(settings).containsEntry("clientPortAddress", address);
  }

  @ParameterizedTest
  @CsvSource({
    "kafka-producer-perf-test.sh, true",
    "kafka-consumer-perf-test.sh, true",
    "kafka-console-producer.sh, true",
    "kafka-console-consumer.sh, true",
    "kafka-verifiable-producer.sh, true",
    "kafka-verifiable-consumer.sh, true",
    "kafka-dump-log.sh, true",
    "barnabas ship, true",
    "barnabas verify, true",
    "barnabas doctor, false",
    "barnabas, false",
    "kafka-topics.sh, false"
  })
  void toolsThatMoveDataGetTheOptimizingCompiler(String tool, boolean optimizes) throws Exception {
    Files.writeString(
        root.resolve("bin/launch"),
        Files.readString(Path.of("../../bin/launch")) + "prepare() { java=echo; }\n");

    String options = sh("KAFKA_OPTS= bin/" + tool);

    assertThat(options).contains("io.barnabas.cli.");
    assertThat(options.contains("TieredStopAtLevel")).isNotEqualTo(optimizes);
  }

  @Test
  void aLongStepShowsItsProgressUntilItEnds() throws Exception {
    String output =
        sh(
            """
            . '%s' 2> /dev/null
            sleep() { command sleep 0.05; }
            work() {
              printf 'Step 1\\nStep 2\\nnoise\\n'
              timeout 60 sh -c 'until grep -q "Step 2" shown; do sleep 0.05; done'
              return 3
            }
            with_progress log 'Step .*' work 2> shown; echo "ended with $?"
            wait; tail -n 1 shown
            """
                .formatted(Path.of("../../build/archive/progress").toAbsolutePath()));

    assertThat(output).matches("ended with 3\n +\\d+ s: Step 2\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--process-role=broker | a",
        "--process-role controller | b",
        "--process-role=broker,controller | c",
        "--node-id=8 --process-role=broker | b",
        "--node-id 9 | c",
        "--node-id=1 | No kafka server to stop"
      })
  void onlyTheNodeThatIsMeantIsStopped(String options, String stopped) throws Exception {
    Files.writeString(root.resolve("a"), "\uFEFFnode.id=7\r\n#process.roles=controller\r\n");
    Files.writeString(root.resolve("b"), " node.id : 8 \nprocess.roles = controller ");
    Files.writeString(root.resolve("c"), "node.id=1\nprocess.roles=controller, \\\n  broker\n");
    Files.writeString(
        root.resolve("bin/stop"),
"""
kill() { echo "$3"; }
processes() {
  for it in a b 'c --override=node.id=9'; do
    echo "${it%% *} java -Dbarnabas.home=$root -cp x kafka.Kafka $root/$it"
  done
}
""",
        StandardOpenOption.APPEND);

    assertThat(sh("bin/kafka-server-stop.sh " + options).strip()).isEqualTo(stopped);
  }
}
