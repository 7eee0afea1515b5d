package io.barnabas.cli.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.doctor.DoctorCommand;
import io.barnabas.cli.front.BarnabasCommand;
import io.barnabas.cli.producer.ConsoleProducerCommand;
import io.barnabas.observability.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
  @TempDir Path folder;

  private Map<String, String> report(ToolRun run) throws IOException {
    assertThat(run.exitCode()).as(run.err()).isZero();
    Map<String, String> files = new TreeMap<>();
    try (ZipInputStream zip =
        new ZipInputStream(Files.newInputStream(folder.resolve("report.zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        files.put(entry.getName(), new String(zip.readAllBytes(), UTF_8));
      }
    }
    return files;
  }

  private ToolRun run(String server) {
    return ToolRun.of(
        BarnabasCommand::create,
        "report",
        "--bootstrap-server",
        server,
        "--config",
        folder + "/server.properties",
        "--logs",
        folder + "/logs",
        "--output",
        folder + "/report.zip");
  }

  @BeforeEach
  void writeSettingsAndLogs() throws IOException {
    Files.writeString(
        folder.resolve("server.properties"),
        """
        num.partitions=7
        ssl.keystore.password=hunter2-a
        listener.name.x.plain.sasl.jaas.config=Module required username="admin" password="hunter2-b" user_bob="hunter2-c";
        my.plugin.passphrase=hunter2-d
        remote.storage.proxy.url=http://bob:hunter2-e@proxy:3128
        remote.storage.azure.endpoint.url=https://account/?sv=1&sig=hunter2-f
        """);
    Path logs = Files.createDirectory(folder.resolve("logs"));
    Files.writeString(
        logs.resolve("server.log"),
        """
        Picked up JAVA_TOOL_OPTIONS: -Xmx1g -Dplugin.phrase=hunter2-h
        WARN A plugin has printed hunter2-a and hunter2-c
        INFO It runs with -Djavax.net.ssl.keyStorePassword=hunter2-i
        """);
    Files.writeString(logs.resolve("00000000000000000000.log"), "hunter2-record");
  }

  @Test
  void aReportHasTheClustersStateButNoSecretOrRecord() throws IOException {
    try (TestBroker broker =
        TestBroker.start(folder.resolve("data"), Map.of("ssl.key.password", "hunter2-g"))) {
      broker.runWithInput("hunter2-record\n", ConsoleProducerCommand::new, "--topic orders");
      Map<String, String> files = report(run(broker.server()));

      assertThat(files.toString()).doesNotContain("hunter2");
      assertThat(files.get("server.properties"))
          .contains("num.partitions=7", "my.plugin.passphrase=", "@proxy");
      assertThat(files.get("logs/server.log")).contains("A plugin has printed [hidden]");
      assertThat(files.get("broker-1/settings.txt")).contains("ssl.key.password=[hidden]");
      assertThat(files.get("broker-1/metrics.txt"))
          .containsPattern("barnabas_logdirectory_synctimems_count\\S* [1-9]");
      assertThat(files.get("topics.txt")).contains("orders", "0: leader 1");
      assertThat(files.get("doctor.txt"))
          .contains("Node 1 runs Barnabas " + BuildInfo.CURRENT.version(), "syncs the journal in");
      assertThat(run(broker.server()).err()).contains("report.zip exists");
    }
  }

  @Test
  void theReportOfABrokerThatIsDownSaysWhatIsMissing() throws IOException {
    ToolRun run = run("127.0.0.1:1");
    assertThat(run.out())
        .contains("Missing. Threads", "Missing. The cluster's state", "Settings file: " + folder);
    assertThat(report(run))
        .containsOnlyKeys(
            "versions.txt", "sources.txt", "server.properties", "logs/server.log", "missing.txt");
  }

  @Test
  void theDoctorFindsAPartitionThatItsLeaderCannotOpen() throws IOException {
    Path data = folder.resolve("data");
    try (TestBroker broker = TestBroker.start(data)) {
      broker.runWithInput("one\n", ConsoleProducerCommand::new, "--topic orders");
    }
    Path segment = data.resolve("orders-0/00000000000000000000.log");
    Files.delete(segment);
    Files.createDirectory(segment);
    try (TestBroker broker = TestBroker.start(data)) {
      ToolRun doctor = ToolRun.of(DoctorCommand::new, "--bootstrap-server", broker.server());
      assertThat(doctor.out())
          .containsPattern("fault +Offline partitions.*orders-0")
          .doesNotContain("No partition is offline");
      assertThat(doctor.exitCode()).isOne();
    }
  }
}
