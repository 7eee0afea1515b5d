package io.barnabas.conformance.mirror;

import static io.barnabas.conformance.mirror.Pipeline.INVOICES;
import static io.barnabas.conformance.mirror.Pipeline.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applications move from three brokers of Apache Kafka to three of ours, while leaders are killed.
 */
@Tag("long")
@Timeout(900)
class CutoverUnderFaultsTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void fromKafka21EveryRecordIsReadOnceAtItsOldOffset() throws Exception {
    migrate(Site.ofKafka21(folder.resolve("source"), 3));
  }

  @Test
  void fromKafka44EveryRecordIsReadOnceAtItsOldOffset() throws Exception {
    migrate(Site.ofThree(folder.resolve("source"), KafkaServer.V4_4.make()));
  }

  private void migrate(Site source) throws Exception {
    try (source;
        Site target = Site.ofThree(folder.resolve("target"), Make.barnabas());
        Pipeline pipeline = new Pipeline()) {
      source.create(ORDERS, Pipeline.PARTITIONS);
      source.create(INVOICES, Pipeline.PARTITIONS);
      pipeline.start(source);
      pipeline.awaitProgress();
      Link link = Link.create(source, target, ORDERS + "," + INVOICES);
      target.await(() -> assertThat(target.topic(INVOICES).read()).isNotEmpty());

      int sourceLeader = source.killLeader(INVOICES);
      int targetLeader = target.killLeader(INVOICES);
      pipeline.awaitProgress();
      source.start(sourceLeader);
      target.start(targetLeader);

      pipeline.stop();
      cutOver(source, target, link);
      assertThat(target.topic(INVOICES).read("read_uncommitted"))
          .isEqualTo(source.topic(INVOICES).read("read_uncommitted"));

      pipeline.start(target);
      pipeline.awaitProgress();
      target.killLeader(INVOICES);
      pipeline.awaitProgress();
      pipeline.finishAndVerify();
    }
  }

  /**
   * An open transaction blocks the cutover, so that the brokers are certain to be killed during it.
   */
  private static void cutOver(Site source, Site target, Link link) throws Exception {
    source.awaitInSync();
    target.awaitInSync();
    try (var late = source.producer(Map.of("transactional.id", "late"))) {
      late.initTransactions();
      late.beginTransaction();
      source.topic(INVOICES).write(late, "to be aborted");
      target.await(
          () ->
              assertThat(link.fail("--cutover --timeout 3")).contains("timed out", "transaction"));
      source.killLeader(ORDERS);
      target.kill(1); // the link's coordinator
      late.abortTransaction();
    }
    link.run("--cutover");
    target.start(1);
  }
}
