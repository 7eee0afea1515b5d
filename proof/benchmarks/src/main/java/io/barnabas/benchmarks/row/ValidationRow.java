package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.load.ProduceWorkload;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.benchmarks.wire.Batch;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Produces to one topic while toggling schema validation, so that drift in the disk's speed affects
 * both modes equally.
 */
record ValidationRow() implements Row {
  private static final int RECORDS = 160;
  private static final int WINDOWS = 10;

  @Override
  public String name() {
    return "validation";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (session.contestant() instanceof Barnabas) {
      int port = BrokerProcess.freePort();
      try (BrokerProcess broker =
              BrokerProcess.start(
                  session.contestant().with("schema.registry.port=" + port), session.data());
          HttpClient http = HttpClient.newHttpClient()) {
        http.sendAsync(
                HttpRequest.newBuilder(
                        URI.create(
                            "http://localhost:" + port + "/subjects/validation-value/versions"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"\\\"bytes\\\"\"}"))
                    .build(),
                HttpResponse.BodyHandlers.discarding())
            .join();
        alternate(session.of(broker));
      }
    }
  }

  private void alternate(Session session) throws IOException {
    ProduceRow load =
        new ProduceRow(
            name(), Metric.VALIDATED, Optional.empty(), ProduceRow.Shape.batches(4, 5, RECORDS));
    Batch batch =
        Batch.of(
            RECORDS,
            ProduceRow.VALUE_BYTES,
            System.currentTimeMillis(),
            new byte[] {0, 0, 0, 0, 1});
    long atMost = ProduceRow.MAX_BYTES / 2 / batch.sizeInBytes();
    try (AdminConnection topics = session.admin();
        LoadGenerator generator = session.generator();
        Admin admin =
            Admin.create(
                Map.of("bootstrap.servers", "127.0.0.1:" + session.broker().address().getPort()))) {
      List<ProduceWorkload> workloads = load.connect(generator, topics, batch);
      for (int window = -4; window < WINDOWS; window++) {
        boolean isOn = window % 2 == 0;
        admin
            .incrementalAlterConfigs(
                Map.of(
                    new ConfigResource(ConfigResource.Type.TOPIC, name()),
                    List.of(
                        new AlterConfigOp(
                            new ConfigEntry("confluent.value.schema.validation", "" + isOn),
                            AlterConfigOp.OpType.SET))))
            .all()
            .toCompletionStage()
            .toCompletableFuture()
            .join();
        BrokerProcess.writeBackDirtyPages(session.broker().folder());
        Session.Measurement measured =
            session.window(name(), generator, () -> ProduceRow.acknowledged(workloads), atMost);
        if (window >= 0) {
          session.record(
              isOn ? Metric.VALIDATED : Metric.UNVALIDATED, measured.perSecond() * RECORDS);
          session.record(
              isOn ? Metric.VALIDATED_CPU : Metric.UNVALIDATED_CPU,
              1e9 * measured.brokerCpuSeconds() / (measured.count() * batch.sizeInBytes()));
        }
      }
      load.requireAllThere(topics, ProduceRow.acknowledged(workloads) * RECORDS);
    }
  }
}
