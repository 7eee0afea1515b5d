package io.barnabas.conformance.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Faults of single nodes, as the real Prometheus sees them with the shipped rules. */
@Execution(ExecutionMode.CONCURRENT)
class NodeAlertsTest {
  private static final String FAILED_PRODUCE =
      "kafka_server_brokertopicmetrics_failedproducerequests_total";

  private final int port = Ports.free();

  @TempDir Path folder;

  private BrokerSettings settings() {
    return BrokerSettings.in(folder)
        .madeBy(Make.barnabas())
        .forGroups()
        .with("console.port", "" + port);
  }

  @Test
  void aFullAndAFailedLogDirectoryFireTheirRules() throws Exception {
    Path second = folder.resolve("second");
    BrokerSettings settings =
        settings()
            .with("log.dirs", folder.resolve("data") + "," + second)
            .with("log.disk.reserve.bytes", "" + (1L << 60));
    try (Prometheus prometheus = Prometheus.scraping(folder, List.of(port));
        BrokerProcess broker = BrokerProcess.start(settings);
        Operator operator = new Operator(broker)) {
      operator.create("orders", List.of(1), Map.of());
      prometheus.awaitFiring("LogDirectoryFull");
      prometheus.await(FAILED_PRODUCE + " == 0");
      assertThat(prometheus.firing()).doesNotContain("OfflineLogDirectory", "ProduceFailures");

      var _ = operator.producer().send(new ProducerRecord<>("orders", "refused"));
      Files.move(second, folder.resolve("unmounted"));

      prometheus.awaitFiring("OfflineLogDirectory", "ProduceFailures");
      prometheus.await(
          "kafka_log_logmanager_logdirectoryoffline{logDirectory='" + second + "'} == 1");
      assertThat(Operator.logOf(broker))
          .contains("Log directory " + folder.resolve("data") + " is full");
    }
  }

  @Test
  @Tag("long")
  void aLaggingGroupAndACorruptReplicaFireTheirRules() throws Exception {
    BrokerSettings settings = settings();
    try (Prometheus prometheus = Prometheus.scraping(folder, List.of(port))) {
      try (BrokerProcess broker = BrokerProcess.start(settings);
          Operator operator = new Operator(broker)) {
        operator.create("orders", List.of(1), Map.of());
        long anHourAgo = System.currentTimeMillis() - TimeUnit.HOURS.toMillis(1);
        operator.producer().send(new ProducerRecord<>("orders", 0, anHourAgo, "key", "old")).get();
        operator.write("orders", 1_000);
        operator
            .admin()
            .alterConsumerGroupOffsets(
                "mail", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
            .all()
            .get();
        prometheus.awaitFiring("ConsumerLag");
      }
      Path segment = folder.resolve("data/orders-0/00000000000000000000.log");
      byte[] bytes = Files.readAllBytes(segment);
      bytes[bytes.length / 2] ^= 1;
      Files.write(segment, bytes);
      try (BrokerProcess _ = BrokerProcess.start(settings)) {
        prometheus.awaitFiring("CorruptReplica");
      }
    }
  }

  @Test
  @Tag("long")
  void aDedicatedControllerReportsTheQuorumAndItsLoss() throws Exception {
    List<Integer> ports = List.of(Ports.free(), Ports.free());
    try (Prometheus prometheus = Prometheus.scraping(folder, List.of(port));
        BrokerProcess first =
            BrokerProcess.launch(controller(1, ports).with("console.port", "" + port));
        BrokerProcess second = BrokerProcess.launch(controller(2, ports))) {
      prometheus.await("kafka_server_raftmetrics_current_leader > 0");
      prometheus.await("kafka_network_requestmetrics_requests_total > 0");
      prometheus.await("barnabas_quorum_controllerreachable == 1");
      prometheus.await("absent(kafka_server_kafkaserver_brokerstate)");

      second.kill();

      prometheus.awaitFiring("QuorumLost", "NoActiveController");
      assertThat(Operator.logOf(first)).contains("Lost the controller quorum");
    }
  }

  @Test
  @Tag("long")
  void tieringHasKafkasMetricsAndALostBucketFiresItsRule() throws Exception {
    Path bucket = Files.createDirectory(folder.resolve("bucket"));
    BrokerSettings settings =
        settings()
            .with("remote.storage.url", bucket.toUri().toString())
            .with("remote.log.manager.task.interval.ms", "100");
    String remote = "kafka_server_brokertopicmetrics_remote";
    try (Prometheus prometheus = Prometheus.scraping(folder, List.of(port));
        BrokerProcess broker = BrokerProcess.start(settings);
        Operator operator = new Operator(broker)) {
      operator.create(
          "orders",
          List.of(1),
          Map.of("remote.storage.enable", "true", "segment.bytes", "1048576"));
      operator.write("orders", 6_000);
      prometheus.await(remote + "copybytes_total{topic='orders'} > 1e6");
      prometheus.await(remote + "logsizebytes{topic='orders'} > 1e6");
      prometheus.await(remote + "copylagbytes{topic='orders'} == 0");
      assertThat(prometheus.firing()).doesNotContain("RemoteStorage");
      Files.move(bucket, folder.resolve("unmounted"));
      operator.write("orders", 6_000);
      prometheus.awaitFiring("RemoteStorage");
      prometheus.await(remote + "copylagsegments{topic='orders'} == 1");
      prometheus.await(remote + "copyerrors_total{topic=''} > 0");
      awaitInConsole("topics/orders", "\"remoteBytes\":[10");
      awaitInConsole("alerts", "is the folder still mounted?");
    }
  }

  private void awaitInConsole(String route, String text) throws Exception {
    while (true) {
      try (var page =
          URI.create("http://127.0.0.1:" + port + "/api/" + route).toURL().openStream()) {
        if (new String(page.readAllBytes(), UTF_8).contains(text)) {
          return;
        }
      }
      Thread.sleep(200);
    }
  }

  private BrokerSettings controller(int id, List<Integer> ports) throws IOException {
    BrokerSettings settings =
        BrokerSettings.in(folder.resolve("controller-" + id))
            .madeBy(Make.barnabas())
            .with("node.id", "" + id)
            .with("process.roles", "controller")
            .with("controller.listener.names", "CONTROLLER")
            .with("listeners", "CONTROLLER://127.0.0.1:" + ports.get(id - 1))
            .with("console.port", "-1")
            .with(
                "controller.quorum.voters",
                "1@127.0.0.1:" + ports.get(0) + ",2@127.0.0.1:" + ports.get(1));
    Files.writeString(
        Files.createDirectories(settings.dataFolder()).resolve("meta.properties"),
        "version=1\ncluster.id=4L6g3nShT-eMCtK--X86sw\nnode.id=" + id + "\n");
    return settings;
  }

  /**
   * Feeds synthetic samples to promtool, because a test cannot control the machine's free disk
   * space.
   */
  @Test
  void littleFreeSpaceFiresItsRuleAfterFiveMinutes() throws Exception {
    play(
        """
        rule_files: ['%s']
        tests:
          - interval: 1m
            input_series:
              - {series: 'barnabas_logdirectory_usablebytes{logDirectory="/d"}', values: '11 9x10'}
              - {series: 'barnabas_logdirectory_totalbytes{logDirectory="/d"}', values: '100x11'}
            promql_expr_test:
              - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 4m, exp_samples: []}
              - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 8m, exp_samples: [{value: 1}]}
        """);
  }

  @Test
  void droppedLogLinesFireTheirRuleForTenMinutes() throws Exception {
    play(
        """
        rule_files: ['%s']
        tests:
          - interval: 1m
            input_series:
              - {series: barnabas_logging_droppedlines_total, values: '0x2 7x15'}
            promql_expr_test:
              - {expr: 'count(ALERTS{alertstate="firing",alertname="BarnabasLogLinesDropped"})', eval_time: 4m, exp_samples: [{value: 1}]}
              - {expr: 'count(ALERTS)', eval_time: 15m, exp_samples: []}
        """);
  }

  @Test
  void aLimitFiresItsRuleAtEightyPercent() throws Exception {
    play(
        """
        rule_files: ['%s']
        tests:
          - interval: 1m
            input_series:
              - {series: 'barnabas_limit_usedpercent{limit="groups"}', values: '79x9 80x9'}
            promql_expr_test:
              - {expr: 'count(ALERTS)', eval_time: 8m, exp_samples: []}
              - {expr: 'count(ALERTS{alertstate="firing",alertname="BarnabasNearLimit"})', eval_time: 17m, exp_samples: [{value: 1}]}
        """);
  }

  @Test
  void failuresOfBackgroundTasksFireTheirRulesUntilTheyAreOver() throws Exception {
    play(
        """
        rule_files: ['%s']
        tests:
          - interval: 1m
            input_series:
              - {series: barnabas_tasks_recentlyfailedcount, values: '0 1x3 0x9'}
              - {series: barnabas_tasks_failingcount, values: '0x14'}
              - {series: barnabas_tasks_stoppedcount, values: '0x5 1x3 0x4'}
            promql_expr_test:
              - {expr: 'count(ALERTS{alertstate="firing",alertname="BarnabasUnexpectedFailure"})', eval_time: 2m, exp_samples: [{value: 1}]}
              - {expr: 'count(ALERTS{alertstate="firing",alertname="BarnabasTaskFailing"})', eval_time: 8m, exp_samples: [{value: 1}]}
              - {expr: 'count(ALERTS)', eval_time: 12m, exp_samples: []}
        """);
  }

  /** {@code ShareConsumerTest} shows that a broker reports this series. */
  @Test
  void blockedDeadLettersFireTheirRuleAfterFiveMinutesAndUntilTheyAreWritten() throws Exception {
    play(
        """
        rule_files: ['%s']
        tests:
          - interval: 1m
            input_series:
              - {series: barnabas_sharegroupmetrics_deadletterblockedpartitioncount, values: '0 1x8 0x3'}
            promql_expr_test:
              - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 4m, exp_samples: []}
              - {expr: 'count(ALERTS{alertstate="firing",alertname="BarnabasDeadLettersBlocked"})', eval_time: 8m, exp_samples: [{value: 1}]}
              - {expr: 'count(ALERTS)', eval_time: 12m, exp_samples: []}
        """);
  }

  /** {@code MirrorsPageTest} shows that a broker reports these series. */
  @Test
  void eachMirrorRuleFiresOnceForALink() throws Exception {
    play(
        """
        rule_files: ['%s']
        tests:
          - interval: 1m
            input_series:
              - {series: 'barnabas_mirror_failedpartitioncount{mirror="a",instance="1"}', values: '0x3 1x4'}
              - {series: 'barnabas_mirror_failedpartitioncount{mirror="a",instance="2"}', values: '0x3 2x4'}
              - {series: 'barnabas_mirror_linkproblem{mirror="a"}', values: '0x3 1x4'}
              - {series: 'barnabas_mirror_maxlagms{mirror="a"}', values: '300000x3 300001x4'}
            promql_expr_test:
              - {expr: 'count(ALERTS)', eval_time: 3m, exp_samples: []}
              - {expr: 'count(ALERTS{alertstate="firing",mirror="a"})', eval_time: 7m, exp_samples: [{value: 3}]}
        """);
  }

  private void play(String samples) throws Exception {
    Prometheus.assumeInstalled();
    Path script =
        Files.writeString(
            folder.resolve("test.yml"), samples.replace("%s", Prometheus.RULES.toString()));
    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", script.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(promtool.getInputStream().readAllBytes(), UTF_8);

    assertThat(promtool.waitFor()).as(output).isZero();
  }
}
