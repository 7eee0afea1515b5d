package io.barnabas.cli.windows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.windows.RunningServers.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What can be checked without Windows. The long WindowsTest runs the scripts under Wine. */
class WindowsScriptsTest {
  private static final Path BIN = Path.of("../../bin");
  private static final Pattern LAUNCH =
      Pattern.compile("(?m)^launch_(tool|data_tool|apache) ([\\w.]+) \"\\$@\"$");

  @TempDir Path folder;

  @Test
  void eachToolHasABatchFileThatRunsTheSameClass() throws IOException {
    int tools = 0;
    try (var scripts = Files.newDirectoryStream(BIN, "*.sh")) {
      for (Path script : scripts) {
        Matcher launch = LAUNCH.matcher(Files.readString(script));
        if (launch.find()) {
          String name = script.getFileName().toString().replace(".sh", ".bat");
          assertThat(BIN.resolve("windows").resolve(name))
              .hasContent(
                  "@\"%~dp0launch.bat\" " + launch.group(1) + " " + launch.group(2) + " %*");
          tools++;
        }
      }
    }
    assertThat(tools).isGreaterThan(30);
  }

  @Test
  void batchFilesAreAsciiWithCrLf() throws IOException {
    try (var scripts = Files.list(BIN.resolve("windows"))) {
      assertThat(scripts)
          .isNotEmpty()
          .allSatisfy(it -> assertThat(it).content().matches("([ -~]*\r\n)++"));
    }
  }

  @Test
  void optionsAreSplitOutsideQuotes() {
    assertThat(CommandWords.split(" -Xmx1g  -Da=\"C:\\a b\\\" \"-Db=c d\" \"open end"))
        .containsExactly("-Xmx1g", "-Da=C:\\a b\\", "-Db=c d", "open end");
  }

  @Test
  void onlyBackslashesBeforeAQuoteAreDoubled() {
    assertThat(CommandWords.quote("")).isEqualTo("\"\"");
    assertThat(CommandWords.quote("C:\\a b\\")).isEqualTo("\"C:\\a b\\\\\"");
    assertThat(CommandWords.quote("a\"b\\\"")).isEqualTo("\"a\\\"b\\\\\\\"\"");
  }

  @Test
  void theUsersOptionsReplaceTheDefaults() throws IOException {
    Map<String, String> variables =
        Map.of("KAFKA_HEAP_OPTS", "-Xmx3g -XX:+UseZGC", "LOG_DIR", "\"a b\"", "JMX_PORT", "9999");

    assertThat(new JvmCommands(folder, Map.of()).broker(List.of("--override", "a=b")).command())
        .contains("-Xmx1g", "-XX:+UseSerialGC")
        .endsWith(folder.resolve("config/server.properties").toString(), "--override", "a=b");
    assertThat(new JvmCommands(folder, variables).broker(List.of("own")).command())
        .contains("-Xmx3g", "-Dbarnabas.logs.dir=a b", "-Dbarnabas.jmx=true")
        .contains("-Dcom.sun.management.jmxremote.port=9999")
        .contains("-Dcom.sun.management.jmxremote.host=127.0.0.1")
        .doesNotContain("-Xmx1g", "-XX:+UseSerialGC")
        .endsWith("kafka.Kafka", "own");
  }

  @Test
  void aStopFindsOnlyTheLiveServersThatItNames() throws IOException {
    Path settings =
        Files.writeString(folder.resolve("settings"), "node.id=2\nprocess.roles=broker,controller");
    Server server =
        StoppableServer.describe(
            folder, JvmCommands.BROKER, List.of(settings.toString(), "--override", "node.id=3"));
    RunningServers servers = new RunningServers(folder.resolve("running"));
    ProcessHandle self = ProcessHandle.current();
    Path request = servers.add(self, server);
    Path ofReusedId = Files.writeString(request.resolveSibling(self.pid() + "-1"), "a\nb\n3\nd\n");

    assertThat(servers.find(choice("--node-id=2"))).isEmpty();
    assertThat(servers.find(choice("--process-role", "broker"))).isEmpty();
    assertThat(servers.find(choice("--process-role=controller,broker"))).containsExactly(self);
    assertThat(servers.find(choice("--node-id", "3", "--process-role=x"))).containsExactly(self);
    assertThat(ofReusedId).doesNotExist();
    assertThat(request).doesNotExist();
    servers.askToStop(self);
    assertThat(request).exists();
    assertThat(servers.find(choice("server.properties"))).containsExactly(self);
  }

  @Test
  void aMistypedOptionStopsNothing() {
    assertThatThrownBy(() -> choice("--node=3")).hasMessageStartingWith("Usage");
    assertThatThrownBy(() -> choice("--node-id=")).hasMessageStartingWith("Usage");
  }

  private static ServerChoice choice(String... arguments) {
    return ServerChoice.parse(List.of(arguments));
  }
}
