package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.secure.SecureCommand;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.PropertiesText;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Has {@code barnabas secure} close three nodes that vote, and takes their leader away. */
class SecuredQuorumTest {
  @TempDir Path folder;
  private final Map<Integer, BrokerProcess> nodes = new TreeMap<>();
  private final List<Integer> controllerPorts = Stream.generate(Ports::free).limit(4).toList();

  @AfterEach
  void stop() {
    nodes.values().parallelStream().forEach(BrokerProcess::stop);
  }

  @Timeout(180)
  @Test
  void controllersLogInAtEachOtherAndNoStrangerVotes() throws Exception {
    for (int id = 0; id < 3; id++) {
      nodes.put(id, start(secure(id)));
    }
    try (Admin admin = admin(1)) {
      Eventually.holds(() -> voters(admin) == 3, () -> voters(admin));
    }
    String guessing =
        secure(3)
                .replace("password=\"", "password=\"x")
                .replace(
                    "security/node-passwords",
                    Files.writeString(folder.resolve("guess"), "x").getFileName().toString())
            + "initial.broker.registration.timeout.ms=1";
    assertThatThrownBy(() -> start(guessing)).hasStackTraceContaining("or its password");

    assertThat(nodes.get(0).observed().audit())
        .anyMatch(event -> event.what().contains("the password of admin is wrong"));

    nodes.remove(0).stop();
    try (Admin admin = admin(1)) {
      admin.createTopics(List.of(new NewTopic("after", 1, (short) 2))).all().get();
      assertThat(admin.describeMetadataQuorum().quorumInfo().get().leaderId()).isIn(1, 2);
    }
  }

  private static int voters(Admin admin) {
    return admin
        .describeMetadataQuorum()
        .quorumInfo()
        .toCompletionStage()
        .thenApply(quorum -> quorum.voters().size())
        .exceptionally(_ -> 0)
        .toCompletableFuture()
        .join();
  }

  /** The settings of a node. All have one folder of keys and passwords, as if it was copied. */
  private String secure(int id) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve(id + ".properties"),
            """
        node.id=%d
        process.roles=broker,controller
        listeners=PLAINTEXT://localhost:%d,CONTROLLER://localhost:%d
        inter.broker.listener.name=PLAINTEXT
        controller.listener.names=CONTROLLER
        controller.quorum.bootstrap.servers=localhost:%d
        controller.quorum.auto.join.enable=true
        log.dirs=%s
        """
                .formatted(
                    id,
                    Ports.free(),
                    controllerPorts.get(id),
                    controllerPorts.getFirst(),
                    folder.resolve("data-" + id)));
    Console quiet =
        new Console(System.in, new PrintStream(OutputStream.nullOutputStream()), System.err);
    assertThat(Tool.run(SecureCommand::new, quiet, "--config", file.toString(), "localhost"))
        .isZero();
    return Files.readString(file);
  }

  private BrokerProcess start(String settings) {
    return BrokerProcess.start(
        BrokerConfig.parse(
            PropertiesText.parse(settings, List.of()), new HostDefaults(3, folder.toString())));
  }

  private Admin admin(int node) throws IOException {
    Map<String, Object> settings =
        new HashMap<>(
            PropertiesText.parse(
                Files.readString(folder.resolve("security/client.properties")), List.of()));
    settings.put(
        "bootstrap.servers", "localhost:" + nodes.get(node).addresses().getFirst().getPort());
    return Admin.create(settings);
  }
}
