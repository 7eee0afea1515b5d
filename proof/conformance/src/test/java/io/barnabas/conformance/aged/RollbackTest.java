package io.barnabas.conformance.aged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Folders;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.release.PreviousRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Barnabas takes over a Kafka node and compacts its topics. Then Kafka serves those files. */
@Tag("long")
@Timeout(900)
@DisabledIfSystemProperty(named = "conformance.kafka", matches = ".+")
class RollbackTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  /** Leaves out the logs on which these clients fail anyway, as {@link ClientLimitsTest} shows. */
  @Test
  void kafka3ServesTheClientsThatKafka4Refuses() throws IOException {
    rollBack(
        Make.barnabas(),
        KafkaServer.V3_9,
        false,
        List.of(Aging.HOT_KEYS, Aging.REWRITTEN_KEYS, Aging.TOMBSTONES, Aging.EXPIRED_TOMBSTONES));
  }

  @Test
  void kafkaServesTheSegmentsAsBarnabasHasLeftThem() throws IOException {
    rollBack(
        Make.barnabas(),
        KafkaServer.V4_4,
        false,
        List.of(
            Aging.HOT_KEYS,
            Aging.RANDOM_KEYS,
            Aging.REWRITTEN_KEYS,
            Aging.COMPRESSED,
            Aging.TOMBSTONES,
            Aging.EXPIRED_TOMBSTONES));
  }

  @Test
  void kafkaRemovesTheEmptyBatchThatEndsTheCleanedRange() throws IOException {
    rollBack(Make.barnabas(), KafkaServer.V4_4, true, List.of(Aging.ABORTED_TAIL));
  }

  /** Up to 0.5.0, any cleaned segment could end with an empty batch. */
  @Test
  void kafkaRemovesTheEmptyBatchesOfAnEarlierRelease() throws IOException {
    rollBack(
        PreviousRelease.build("3954c6176e94fe9371680c63d200304314cace2a"),
        KafkaServer.V4_4,
        true,
        List.of(Aging.HOT_KEYS, Aging.RANDOM_KEYS));
  }

  /**
   * Rolls back as the manual says, and has the clients read each log from Kafka.
   *
   * @param compactsAgain whether Kafka compacts the logs from their start. Otherwise compaction is
   *     off in Kafka's metadata, so that the files stay unchanged
   */
  private void rollBack(Make writer, KafkaServer release, boolean compactsAgain, List<Aging> agings)
      throws IOException {
    BrokerSettings settings = Endpoint.settings(folder);
    try (BrokerProcess kafka = release.start(settings);
        Endpoint endpoint = new Endpoint(kafka.broker())) {
      agings.forEach(it -> AgedLog.create(endpoint, it.topic(), 1).awaitSettled());
    }
    List<AgedLog> written;
    try (BrokerProcess barnabas = BrokerProcess.start(settings.madeBy(writer));
        Endpoint endpoint = new Endpoint(barnabas.broker())) {
      written = agings.stream().map(it -> it.apply(new AgedLog(endpoint, it.topic()))).toList();
    }
    Path metadata = settings.dataFolder().resolve("__cluster_metadata-0");
    Folders.delete(metadata);
    Files.move(Path.of(metadata + ".kafka"), metadata);
    Path checkpoint = settings.dataFolder().resolve("cleaner-offset-checkpoint");
    if (compactsAgain) {
      Files.delete(checkpoint);
    }
    try (BrokerProcess kafka =
            release.start(
                settings.with("log.cleanup.policy", compactsAgain ? "compact" : "delete"));
        Endpoint endpoint = new Endpoint(kafka.broker())) {
      List<AgedLog> logs = written.stream().map(it -> it.copiedTo(endpoint)).toList();
      logs.forEach(AgedLog::awaitSettled);
      if (compactsAgain) {
        Supplier<String> cleaned = () -> Assertions.contentOf(checkpoint.toFile(), UTF_8);
        Eventually.holds(
            () -> logs.stream().allMatch(it -> cleaned.get().contains(it.topic())), cleaned);
      }
      assertThat(Readers.failures(Readers.read(Client.comparedOn(release), logs, folder)))
          .isEmpty();
    }
  }
}
