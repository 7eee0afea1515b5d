package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.producer.ConsoleProducerCommand;
import io.barnabas.cli.topics.TopicsCommand;
import io.barnabas.cli.trial.TrialCommand;
import io.barnabas.client.ledger.LedgerValue;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialTest {
  @TempDir Path folder;

  private ToolRun trial(TestBroker broker, String options) {
    return broker.run(TrialCommand::new, options);
  }

  @Test
  void aTrialPassesAndItsLedgerLaterShowsEachKindOfFault() throws IOException {
    Path ledger = folder.resolve("ledger");
    try (TestBroker broker = TestBroker.start(folder.resolve("data"))) {
      ToolRun run =
          trial(
              broker,
              "--topic t --partitions 2 --rate 100 --duration 2 --record-size 50 --ledger "
                  + ledger);
      assertThat(run.out())
          .containsPattern("(?m)^ +2 +\\d+ +\\d+ ")
          .contains("replication factor 1", "Longest pause", "PASSED");
      assertThat(run.exitCode()).isZero();
      assertThat(trial(broker, "--check " + ledger).exitCode()).isZero();

      broker.run(TopicsCommand::new, "--create --topic u --partitions 1");
      String values =
          LongStream.of(0, 1, 1, 3, 2, 9, 9, 7)
              .mapToObj(it -> new LedgerValue(it, 0).text("u", 0, 50) + "\n")
              .collect(Collectors.joining());
      broker.runWithInput(
          values + new LedgerValue(4, 0).text("u", 0, 50).replaceFirst(".$", "x"),
          ConsoleProducerCommand::new,
          "--topic u");
      Files.writeString(
          ledger, "topic=u\r\nrecord.size=50\r\npartitions=1\r\n0=0-5,7\r\nacknowledged=7\r\n");
      ToolRun faulty = trial(broker, "--check " + ledger);
      assertThat(faulty.out())
          .containsIgnoringWhitespaces(
              "Corrupt, or written by others: 1 records",
              "Lost: 2 records partition 0, sequence numbers 4-5",
              "Repeated: 1 records partition 0, sequence numbers 1",
              "Out of order: 1 records partition 0, sequence numbers 2",
              "FAILED");
      assertThat(faulty.exitCode()).isEqualTo(2);

      broker.run(TopicsCommand::new, "--delete --topic u");
      ToolRun gone = trial(broker, "--check " + ledger);
      assertThat(gone.out()).contains("The cluster has no topic u", "FAILED");
      assertThat(gone.exitCode()).isEqualTo(2);
      assertThat(trial(broker, "--command-property acks=0").err()).contains("acknowledges nothing");
    }
  }

  @Test
  void aTrialThatProvesNothingDoesNotPass() throws IOException {
    Path ledger = folder.resolve("ledger");
    try (TestBroker broker = TestBroker.start(folder.resolve("data"))) {
      ToolRun refused =
          trial(
              broker,
              "--topic t --duration 1 --rate 5 --config max.message.bytes=10 --ledger " + ledger);
      assertThat(refused.err()).contains("No record was acknowledged");
      assertThat(refused.exitCode()).isOne();
      assertThat(trial(broker, "--topic u --ledger " + ledger).err())
          .contains("exists. Give --check");
      assertThat(trial(broker, "--topic t --ledger " + ledger + "2").err())
          .contains("already exists");
      assertThat(trial(broker, "--rate 5 --check " + ledger).err())
          .contains("--check writes nothing");

      Files.writeString(ledger, "topic=t\nrecord.size=50\npartitions=1\n0=0-5");
      assertThat(trial(broker, "--check " + ledger).err()).contains("not a whole ledger");
      Files.writeString(ledger, "topic=t\nrecord.size=50\npartitions=1\n0=0-5\nacknowledged=6");
    }
    assertThat(
            ToolRun.of(
                TrialCommand::new,
                "--bootstrap-server",
                "127.0.0.1:1",
                "--check",
                ledger.toString()))
        .returns(1, ToolRun::exitCode)
        .extracting(ToolRun::err)
        .asString()
        .contains("were not checked");
  }

  /** Kafka responds like this until it has loaded its metadata. */
  @Test
  void aClusterThatListsNoBrokersHasLostNothing() throws Exception {
    Path ledger =
        Files.writeString(
            folder.resolve("ledger"),
            "topic=t\nrecord.size=50\npartitions=1\n0=0-5\nacknowledged=6");
    try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> respondWithoutMetadata(server));
      ToolRun run =
          ToolRun.of(
              TrialCommand::new,
              "--bootstrap-server",
              "127.0.0.1:" + server.getLocalPort(),
              "--check",
              ledger.toString());
      assertThat(run.err()).contains("were not checked", "lists no brokers");
      assertThat(run.exitCode()).isOne();
    }
  }

  private static void respondWithoutMetadata(ServerSocket server) {
    try (Socket client = server.accept()) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      while (true) {
        ByteBuffer request = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        // ApiVersions offers Metadata 4, which has no brokers and the unknown topic t.
        byte[] body =
            HexFormat.of()
                .parseHex(
                    request.getShort(0) == 18
                        ? "000000000001000300040004"
                        : "0000000000000000ffffffffffff0000000100030001740000000000");
        client
            .getOutputStream()
            .write(
                ByteBuffer.allocate(8 + body.length)
                    .putInt(4 + body.length)
                    .putInt(request.getInt(4))
                    .put(body)
                    .array());
      }
    } catch (IOException _) {
      // The client has left.
    }
  }
}
