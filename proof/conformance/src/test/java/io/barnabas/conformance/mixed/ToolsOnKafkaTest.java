package io.barnabas.conformance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands that the manual promises for clusters of Apache Kafka. */
@Tag("long")
@Timeout(300)
class ToolsOnKafkaTest {
  @TempDir Path folder;
  private String server = "";

  @Test
  void topicsAreDeclaredAndReplicatedAndANodeMayStop() throws Exception {
    try (MixedCluster cluster =
        new MixedCluster(folder, "broker,controller", "broker").withFixedVoters()) {
      cluster.set(
          "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
      cluster.set("super.users", "User:ANONYMOUS");
      cluster.set("min.insync.replicas", "1");
      cluster.begin(1, KafkaServer.V4_4.make());
      cluster.begin(2, KafkaServer.V4_4.make());
      cluster.awaitWhole();
      server = cluster.broker(1).bootstrapServers();
      Files.writeString(folder.resolve("login"), "secret\n");
      Path file =
          Files.writeString(
              folder.resolve("cluster.yaml"),
              """
              topics:
                orders: {partitions: 4, replicationFactor: 1, config: {retention.ms: 2592000000}}
              users:
                shop: {secret: login, acls: [{type: Topic, name: orders, operations: [Read]}]}
              """);

      succeeded("provision --execute --secrets " + folder + " " + file);
      Eventually.holds(
          () -> succeeded("provision --export").contains("shop"), () -> run("provision --export"));
      assertThat(succeeded("provision --export")).contains("orders", "2592000000", "Read");

      assertThat(run("cluster may-stop --node 2").output()).contains("Do not stop", "orders");
      succeeded("cluster replicate --replication-factor 2");
      succeeded("cluster may-stop --node 2 --wait 30");
      assertThat(run("cluster may-stop --node 1").output()).contains("Do not stop", "majority");
    }
  }

  private String succeeded(String line) {
    Command result = run(line);
    assertThat(result.exitCode()).as("%s", result).isZero();
    return result.output();
  }

  private Command run(String line) {
    try {
      return Tools.ofBarnabas(
          "io.barnabas.cli.front.BarnabasCommand",
          List.of((line + " --bootstrap-server " + server).split(" ")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
