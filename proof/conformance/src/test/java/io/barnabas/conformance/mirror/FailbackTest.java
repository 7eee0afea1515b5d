package io.barnabas.conformance.mirror;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Disaster recovery between two clusters of ours, with kcat and Kafka's Java client. */
@Tag("long")
@Timeout(400)
class FailbackTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void clientsFailOverAndReturnAndTheDivergedTailIsSetAside() throws Exception {
    assumeTrue(
        Command.run("", List.of("sh", "-c", "command -v kcat")).exitCode() == 0,
        "kcat is not installed (Debian: apt install kcat)");
    try (Site primary = Site.single(folder.resolve("primary"), Make.barnabas());
        Site standby = Site.single(folder.resolve("standby"), Make.barnabas())) {
      SiteTopic orders = primary.create("orders", 1);
      SiteTopic copy = standby.topic("orders");
      produce(primary, "a\nb\n");
      orders.deleteBefore(1);
      produce(primary, "c\n");
      Link out = Link.create(primary, standby, "orders");
      assertThat(orders.consume("java", 1)).containsExactly("b");
      assertThat(consume(primary)).containsExactly("b", "c");
      try (var producer = primary.producer(Map.of("transactional.id", "shop"))) {
        producer.initTransactions();
        producer.beginTransaction();
        orders.write(producer, "half");
        orders.awaitCopy(standby);
        copy.awaitCommitted("java", 2);
        copy.awaitCommitted("kcat", 3);
        out.run("--pause");
        orders.write(producer, "never copied");
        producer.commitTransaction();
      }
      primary.kill(1);

      assertThat(out.run("--failover")).containsIgnoringCase("aborted");
      produce(standby, "d\n");
      commit(copy, "e");
      assertThat(copy.consume("java", 2)).containsExactly("c", "d");
      assertThat(consume(standby)).containsExactly("d", "e");

      primary.start(1);
      Link back = Link.create(standby, primary, List.of());
      back.run("--failback");
      copy.awaitCopy(primary);
      assertThat(setAside()).contains("never copied").doesNotContain("half");
      produce(standby, "f\n");
      back.run("--cutover");

      commit(orders, "g");
      produce(primary, "h\n");
      assertThat(orders.values()).containsExactly("b", "c", "d", "e", "f", "g", "h");
      assertThat(orders.consume("java", 4)).containsExactly("e", "f", "g", "h");
      assertThat(consume(primary)).containsExactly("f", "g", "h");

      // The standby protects the primary again.
      out.run("--failback");
      orders.awaitCopy(standby);
    }
  }

  private String setAside() throws IOException {
    StringBuilder bytes = new StringBuilder();
    try (var folders =
        Files.newDirectoryStream(folder.resolve("primary/data"), "orders-0*-stray")) {
      for (Path stray : folders) {
        try (var logs = Files.newDirectoryStream(stray, "*.log")) {
          for (Path log : logs) {
            bytes.append(Files.readString(log, ISO_8859_1));
          }
        }
      }
    }
    return bytes.toString();
  }

  private static void commit(SiteTopic topic, String value) throws Exception {
    try (var producer = topic.site().producer(Map.of("transactional.id", "shop"))) {
      producer.initTransactions();
      producer.beginTransaction();
      topic.write(producer, value);
      producer.commitTransaction();
    }
    topic.site().await(() -> assertThat(topic.values()).contains(value));
  }

  private static void produce(Site site, String lines) throws IOException {
    kcat(site, lines, "-P -t orders -X enable.idempotence=true");
  }

  private static List<String> consume(Site site) throws IOException {
    return kcat(site, "", "-G kcat -e -X auto.offset.reset=earliest orders");
  }

  private static List<String> kcat(Site site, String input, String options) throws IOException {
    Command kcat =
        Command.run(input, List.of(("kcat -b " + site.servers() + " " + options).split(" ")));
    assertThat(kcat.exitCode()).as("%s", kcat).isZero();
    return kcat.output().lines().toList();
  }
}
