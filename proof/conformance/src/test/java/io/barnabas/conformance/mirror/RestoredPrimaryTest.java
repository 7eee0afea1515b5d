package io.barnabas.conformance.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A primary cluster is restored from backup with a new cluster id, and has fewer records than its
 * standby.
 */
@Tag("long")
@Timeout(400)
class RestoredPrimaryTest {
  private static final String NEW_ID = "RestoredRestoredRestoA";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private BrokerSettings settings;
  private Site primary;
  private Site standby;
  private Link out;

  /**
   * Afterwards the backup has records a and b of both topics. The standby also has {@code
   * copiedLater}.
   */
  private void loseThePrimary(String... copiedLater) throws Exception {
    settings =
        BrokerSettings.in(folder.resolve("primary"))
            .with(
                "remote.storage.url",
                Files.createDirectories(folder.resolve("bucket")).toUri().toString())
            .with("remote.backup.enable", "true")
            .with("remote.backup.key", "A".repeat(43))
            .with("remote.backup.max.lag.ms", "2000");
    primary = Site.of(settings);
    standby = Site.single(folder.resolve("standby"), Make.barnabas());
    for (String topic : List.of("idle", "busy")) {
      primary.create(topic, 1).write("a", "b");
    }
    out = Link.create(primary, standby, "idle,busy");
    primary.await(
        () ->
            assertThat(restore("--dry-run").output())
                .contains("busy-0: start offset 0, end offset 2"));
    String at = Instant.now().toString();
    for (String topic : List.of("idle", "busy")) {
      primary.topic(topic).write(copiedLater);
      primary.topic(topic).awaitCopy(standby);
    }
    primary.kill(1);
    new NioVolume().deleteRecursively(settings.dataFolder());
    Command restored = restore("--cluster-id " + NEW_ID + " --at " + at);
    assertThat(restored.exitCode()).as("%s", restored).isZero();
  }

  private Command restore(String options) throws IOException {
    Path file = Files.writeString(folder.resolve("primary.properties"), settings.properties());
    return Tools.ofBarnabas(
        "io.barnabas.cli.front.BarnabasCommand",
        List.of(("restore --config " + file + " " + options).split(" ")));
  }

  /** Creates a new {@code Site}, because the old clients would reject the new cluster id. */
  private void startPrimary() throws IOException {
    primary.close();
    primary = Site.of(settings);
    primary.awaitInSync();
  }

  @AfterEach
  void stop() throws IOException {
    try (Site _ = standby) {
      primary.close();
    }
  }

  @Test
  void itFailsBackAndKeepsWhatIsTheStandbysToo() throws Exception {
    loseThePrimary("c");
    out.run("--failover");
    standby.topic("busy").write("d");
    startPrimary();
    primary.topic("busy").write("too early");

    Link back = Link.create(standby, primary, ".*");
    assertThat(back.run("--failback"))
        .contains("busy-0: offsets 0 to 2")
        .doesNotContain("idle-0: offsets");
    back.run("--cutover");

    assertThat(primary.topic("idle").values()).containsExactly("a", "b", "c");
    assertThat(primary.topic("busy").values()).containsExactly("a", "b", "c", "d");
  }

  @Test
  void itIsFollowedAgainOnceItsIdIsAccepted() throws Exception {
    loseThePrimary();
    startPrimary();
    primary.topic("busy").write("c");
    String remedy = "--alter --config mirror.source.cluster.id=" + NEW_ID;
    standby.await(() -> assertThat(out.fail("--describe")).contains(remedy));

    out.run(remedy);

    assertThat(primary.topic("busy").awaitCopy(standby).values()).containsExactly("a", "b", "c");
    out.run("--verify --all-records");
  }
}
