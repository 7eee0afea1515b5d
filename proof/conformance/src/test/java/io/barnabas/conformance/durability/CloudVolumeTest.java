package io.barnabas.conformance.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.client.Topics;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker on the stand-in for a cloud volume, under more load than the volume takes. */
@Tag("long")
@Timeout(1_800)
class CloudVolumeTest {
  private static final int PARTITIONS = 12;
  private static final int MEGABYTES_PER_SECOND = 12;
  private static final int IOPS = 3_000;

  private final int port = Ports.free();

  @TempDir Path folder;

  private BrokerSettings settingsOn(XfsDisk disk) {
    // No group is large enough to bypass the journal by its size.
    return BrokerSettings.in(folder)
        .madeBy(Make.barnabas())
        .with("log.dirs", disk.folder().resolve("data").toString())
        .with("log.journal.bypass.bytes", "" + Integer.MAX_VALUE)
        .with("console.port", "" + port);
  }

  private String get(String path) {
    try (var in = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return e.toString();
    }
  }

  private void await(String path, String regex) {
    long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (!Pattern.compile(regex).matcher(get(path)).find()) {
      assertThat(endNs - System.nanoTime())
          .as("%s in %s; %s", regex, path, get("/api/brokers/1/disks"))
          .isPositive();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
    }
  }

  @Test
  void acknowledgedRecordsSurvivePowerCutsWhileWritesChangeTheirPath() throws IOException {
    PowerCuts.assumePossible(folder.resolve("probe"));
    Random random = new Random(Long.getLong("power.seed", 1));
    try (XfsDisk disk = XfsDisk.cappedUnder(folder)) {
      BrokerSettings settings = settingsOn(disk);
      BrokerProcess broker = BrokerProcess.start(settings);
      try {
        String topic =
            Topics.create(broker.broker(), "power", PARTITIONS, Map.of("segment.bytes", "8000000"));
        Fleet fleet = new Fleet(broker.broker(), topic, PARTITIONS);
        for (int round = 0; round < Integer.getInteger("power.rounds", 4); round++) {
          disk.cap(MEGABYTES_PER_SECOND, IOPS);
          fleet.startHeavyProducers("-" + round);
          fleet.startKcat("-" + round);
          await("/metrics", "diskbytes_total.*\"append\"} [1-9]");
          // With few requests, the logs return to the journal.
          disk.cap(MEGABYTES_PER_SECOND, round % 2 == 0 ? IOPS : 100);
          fleet.awaitEachAcknowledged(50 + random.nextInt(500));
          disk.cutPower();
          broker.kill();
          var acknowledged = fleet.acknowledged();
          fleet.abandonAll();
          disk.cap(1_000, 100_000);
          disk.restorePower();
          broker = BrokerProcess.start(settings);

          assertThat(fleet.verdict(acknowledged).faults()).isEmpty();
          await("/metrics", "diskbytes_total.*\"recovery\"} [1-9]");
        }
      } finally {
        broker.close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"throughput, 12, 3000", "IOPS, 125, 60"})
  void theOperatorSeesWhatIsShort(String limit, int megabytesPerSecond, int iops)
      throws IOException {
    PowerCuts.assumePossible(folder.resolve("probe"));
    try (XfsDisk disk = XfsDisk.cappedUnder(folder);
        BrokerProcess broker = BrokerProcess.start(settingsOn(disk))) {
      Fleet fleet =
          new Fleet(
              broker.broker(),
              Topics.create(broker.broker(), "load", PARTITIONS, Map.of()),
              PARTITIONS);
      try {
        fleet.startProducers("");
        fleet.awaitEachAcknowledged(5_000);
        assertThat(doctor(broker)).contains("GB left").doesNotContain("is at its");

        disk.cap(megabytesPerSecond, iops);
        if (iops == IOPS) {
          fleet.startHeavyProducers("");
        }
        await("/metrics", "atlimit.*" + limit + "\"} 1");
        assertThat(doctor(broker)).contains("is at its " + limit + " limit");
        await("/api/alerts", "is at its " + limit + " limit");
        assertThat(get("/api/alerts")).doesNotContain("Slow disk");
        assertThat(get("/api/brokers/1/disks")).contains(limit, "journal");
      } finally {
        disk.cap(1_000, 100_000);
        fleet.abandonAll();
      }
    }
  }

  private static String doctor(BrokerProcess broker) throws IOException {
    return Tools.ofBarnabas(
            "io.barnabas.cli.front.BarnabasCommand",
            List.of("doctor", "--bootstrap-server", broker.broker().bootstrapServers()))
        .output();
  }
}
