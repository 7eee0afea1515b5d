package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Line;
import io.barnabas.conformance.broker.Make;
import io.barnabas.zookeeper.Admission;
import io.barnabas.zookeeper.layout.LiveBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three brokers lose nothing that they have acknowledged, whatever befalls their ensemble of three.
 */
@Tag("long")
@Timeout(400)
class EnsembleFaultsTest {
  @TempDir Path folder;
  private Ensemble ensemble;
  private Installation cluster;
  private Witness witness;
  private Line line;

  @BeforeEach
  void start() throws Exception {
    ensemble = Ensemble.of(folder, 3);
    cluster = new Installation(folder, ensemble, 3);
    cluster.set("zookeeper.session.timeout.ms", "6000");
    cluster.start(Make.barnabas());
    line = Line.to(ensemble.port(3));
    witness = new Witness(cluster);
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
    line.close();
    witness.close();
  }

  @Test
  void oneFaultAfterTheOther() throws Exception {
    witness.awaitProgress();
    eachServerIsKilled();
    theMajorityIsLostForLongerThanASession();
    theControllerIsKilledAndComesBackByALine();
    itsSessionExpiresWhileItServes();
    aControllerSleepsThroughItsSessionAndWakesBesideTheNext();
    strangersAreRefused();
    witness.verify();
    zooKeeperStopsBeforeTheBrokersAndStartsAfterThem();
    witness.verify();
  }

  private void awaitRecovery() throws Exception {
    cluster.awaitAll();
    witness.awaitProgress();
    cluster.awaitInSync(Witness.TOPIC, Witness.PARTITIONS);
  }

  private void eachServerIsKilled() throws Exception {
    for (int id = 1; id <= 3; id++) {
      ensemble.kill(id);
      witness.awaitProgress();
      ensemble.start(id);
    }
  }

  private void theMajorityIsLostForLongerThanASession() throws Exception {
    awaitRecovery();

    ensemble.kill(1);
    ensemble.kill(2);
    long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
    cluster.await(
        () -> {
          witness.awaitRecords();
          return System.nanoTime() > endNs;
        });
    ensemble.start(1);
    ensemble.start(2);
    awaitRecovery();
  }

  private void theControllerIsKilledAndComesBackByALine() throws Exception {
    int controller = ensemble.controller();
    cluster.process(controller).kill();
    witness.awaitProgress();
    cluster.launch(
        controller,
        cluster
            .settings(controller)
            .with("zookeeper.connect", line.broker().bootstrapServers() + Ensemble.CHROOT));
    awaitRecovery();
  }

  private void itsSessionExpiresWhileItServes() throws Exception {
    line.cut();
    cluster.await(() -> ensemble.ask(LiveBroker::all).size() == 2);
    witness.awaitProgress();
    line.mend();
    awaitRecovery();
  }

  private void aControllerSleepsThroughItsSessionAndWakesBesideTheNext() throws Exception {
    int controller = ensemble.controller();
    cluster.signal("STOP", controller);
    cluster.await(() -> !List.of(-1, controller).contains(ensemble.controller()));
    witness.awaitProgress();
    cluster.signal("CONT", controller);
    cluster.process(controller).awaitOutput(Pattern.compile("no longer the controller of epoch"));
    awaitRecovery();
  }

  private void strangersAreRefused() throws IOException {
    BrokerSettings twin =
        BrokerSettings.in(folder.resolve("stranger"))
            .with("zookeeper.connect", ensemble.address())
            .with("zookeeper.session.timeout.ms", "2000");
    assertThat(refusalOf(twin)).contains("has the id 1 too", "broker.id");
    Path file =
        Files.writeString(
            twin.dataFolder().resolve("meta.properties"),
            "version=0\nbroker.id=1\ncluster.id=elsewhere\n");
    assertThat(refusalOf(twin))
        .contains(
            file.toString(),
            "cluster elsewhere",
            ensemble.ask(Admission::clusterId).orElseThrow(),
            "correct zookeeper.connect");
  }

  private static String refusalOf(BrokerSettings settings) throws IOException {
    try (BrokerProcess refused = BrokerProcess.launch(settings)) {
      assertThat(refused.awaitExit()).isEqualTo(1);
      return refused.stderr().getLast();
    }
  }

  private void zooKeeperStopsBeforeTheBrokersAndStartsAfterThem() throws IOException {
    IntStream.rangeClosed(1, 3).forEach(ensemble::kill);
    for (int id = 0; id < 3; id++) {
      long startNs = System.nanoTime();
      cluster.process(id).stop();
      System.out.printf(
          "Broker %d has stopped without ZooKeeper in %d ms%n",
          id, (System.nanoTime() - startNs) / 1_000_000);
      assertThat(cluster.settings(id).dataFolder().resolve(".kafka_cleanshutdown")).exists();
    }

    for (int id = 0; id < 3; id++) {
      cluster.launch(id, cluster.settings(id));
    }
    cluster.await(() -> cluster.said().contains("; this broker waits. Start one with"));
    for (int id = 1; id <= 3; id++) {
      ensemble.start(id);
    }
    cluster.awaitInSync(Witness.TOPIC, Witness.PARTITIONS);
  }
}
