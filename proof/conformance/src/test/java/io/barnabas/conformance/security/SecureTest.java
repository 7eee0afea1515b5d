package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.archive.Layout;
import io.barnabas.conformance.archive.PageCommands;
import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.Reading;
import io.barnabas.conformance.client.Release;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.Reader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Types what the manual says about security, in a folder like that of an unpacked archive. */
@Timeout(600)
class SecureTest {
  @TempDir Path folder;
  private Path home;
  private final int port = Ports.free(6);

  @Test
  void theReadmeWorksAsTyped() throws IOException {
    assumeTrue(Files.exists(Path.of("/usr/bin/kcat")), "kcat is not installed");
    layOut();
    List<String> output = new ArrayList<>();
    for (String line : commands()) {
      Command result = typed(line.replace("9092", Integer.toString(port)));
      assertThat(result.exitCode()).as("%s\n%s", line, result.errors()).isZero();
      output.add(result.output());
      if (line.contains("-daemon")) {
        awaitReady();
      }
    }
    assertThat(output.getFirst()).contains("client.properties", "kcat.conf");
    assertThat(output).contains("for your eyes only\n");
    assertThat(typed("kcat -L -m 1 -b localhost:" + port).exitCode()).isNotZero();
    officialClientsReadWithTheSameFile();
    String password =
        typed("sed -n 's/^sasl.password=//p' config/security/kcat.conf").output().strip();
    assertThat(read(home.resolve("logs/kafkaServer.out")))
        .contains("User:admin")
        .doesNotContain(password, "wonderland", "PRIVATE KEY");
    assertThat(typed("bin/barnabas secure").output()).contains("Passwords stay as they are");
    assertThat(typed("grep -rl 'old broker' config").output()).isEmpty();
  }

  @Test
  void printedCommandsWorkAndAFolderOfAnEarlierReleaseIsUpgraded() throws IOException {
    assumeTrue(Files.exists(Path.of("/usr/bin/kcat")), "kcat is not installed");
    layOut();
    String printed = succeeded("cd .. && \"$0/bin/barnabas\" secure localhost");
    for (String file : List.of("server.properties", "security/kcat.conf")) {
      // As 0.3.0 wrote them.
      Path path = home.resolve("config").resolve(file);
      Files.writeString(
          path, read(path).replace("location=config", "location=" + home + "/config"));
    }
    Path old = home;
    home = Layout.in(folder.resolve("Ann's new broker"), port).home();
    succeeded("cp -R ../*old*/config/server.properties ../*old*/config/security config");
    Files.move(old, folder.resolve("gone"));
    succeeded("cd / && \"$0/bin/kafka-server-start.sh\" -daemon");
    String hint =
        read(home.resolve("logs/kafkaServer.out"))
            .split("Try: ", -1)[1]
            .lines()
            .findFirst()
            .orElseThrow();
    succeeded(hint);
    succeeded("bin/barnabas secure");

    String commands = printed.split("Then try:\n", -1)[1].split("\n\n", -1)[0];
    assertThat(succeeded("set -e; cd /\n" + commands.replace("old broker", "new broker")))
        .contains("greetings\n", "topic \"greetings\"");
  }

  private String succeeded(String line) throws IOException {
    Command result = typed(line);
    assertThat(result.exitCode()).as("%s\n%s", line, result.errors()).isZero();
    return result.output();
  }

  @Tag("long")
  @Test
  void doctorDemoAndClusterTryWorkAfterwards() throws IOException, InterruptedException {
    layOut();
    assertThat(
            typed("bin/barnabas secure localhost && bin/kafka-server-start.sh -daemon").exitCode())
        .isZero();
    awaitReady();
    String server = " --bootstrap-server localhost:" + port;
    assertThat(typed("bin/barnabas doctor" + server).output()).contains("and answers there");
    runUntil("demo" + server, "The shop is open");
    stop();
    runUntil("cluster try --port " + port, "Three brokers are ready");
  }

  private void runUntil(String command, String expected) throws IOException, InterruptedException {
    Path said = home.resolve("said");
    Process process =
        new ProcessBuilder("sh", "-c", "exec \"$0\" " + command, home + "/bin/barnabas")
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();
    try {
      // Only the test's timeout limits the wait: three JVMs start slowly on a busy machine.
      while (process.isAlive() && !read(said).contains(expected)) {
        process.waitFor(100, TimeUnit.MILLISECONDS);
      }
      assertThat(read(said)).contains(expected);
    } finally {
      process.destroy();
      process.onExit().join();
    }
  }

  private void officialClientsReadWithTheSameFile() throws IOException {
    Properties file = new Properties();
    try (Reader reader =
        Files.newBufferedReader(home.resolve("config/security/client.properties"))) {
      file.load(reader);
    }
    String[] settings =
        file.entrySet().stream()
            .flatMap(entry -> Stream.of((String) entry.getKey(), (String) entry.getValue()))
            .toArray(String[]::new);
    Clients clients =
        new Clients(
            new Broker(InetSocketAddress.createUnresolved("localhost", port)), Release.V4_4);
    try (var consumer = clients.consumer(settings)) {
      consumer.assign("letters", 0);
      consumer.seekToBeginning("letters", 0);
      assertThat(Reading.atLeast(consumer, 1))
          .extracting(Incoming::value)
          .containsExactly("for your eyes only");
    }
  }

  private static List<String> commands() throws IOException {
    List<String> lines =
        PageCommands.under("docs/security.md", "## Enable TLS, authentication and ACLs");
    assertThat(lines).hasSizeGreaterThan(5);
    return lines;
  }

  private void layOut() throws IOException {
    home = Layout.in(folder.resolve("Ann's old broker"), port).home();
  }

  private void awaitReady() {
    Path said = home.resolve("logs/kafkaServer.out");
    Eventually.holds(() -> read(said).contains("ready"), () -> read(said));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  private Command typed(String line) throws IOException {
    return new Layout(home).typed(line);
  }

  /** The broker writes into the folder until it has ended. */
  @AfterEach
  void stop() throws IOException {
    if (home != null) {
      new Layout(home).stop();
    }
  }
}
