package io.barnabas.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.fetch.Fetching;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes to the schedule topic "later" of a simulated broker, and reads its target "now". */
record ScheduleClient(WireClient wire) {
  /** Headers are written as "delay=1s id=7". */
  static List<RecordHeader> headers(String text) {
    return Stream.of(text.split(" "))
        .map(it -> it.split("=", 2))
        .map(it -> new RecordHeader("schedule-" + it[0], UTF_8.encode(it[1])))
        .toList();
  }

  static RecordBatchBuilder batch(String key, String value, List<RecordHeader> headers) {
    return new RecordBatchBuilder()
        .add(
            0,
            key == null ? null : UTF_8.encode(key),
            value == null ? null : UTF_8.encode(value),
            headers);
  }

  /** Returns the error message, or null. */
  String offer(int partition, RecordBatchBuilder batch) {
    var response = new Topics(wire).produce("later", partition, batch.build());
    return response.errorCode() == 0
        ? null
        : Topics.error(response) + " " + response.errorMessage();
  }

  void send(int partition, String key, String value, String headers) {
    assertThat(offer(partition, batch(key, value, headers(headers)))).isNull();
  }

  List<RecordBatch> batches(String topic, int partition) {
    List<RecordBatch> all = new ArrayList<>();
    for (int before = -1; all.size() > before; ) {
      before = all.size();
      var data =
          Fetching.only(
              Fetching.ask(
                  wire,
                  Fetching.of(
                      topic,
                      Fetching.from(partition, all.isEmpty() ? 0 : all.getLast().nextOffset()))));
      assertThat(data.errorCode()).isZero();
      ByteBuffer bytes = Fetching.bytes(data);
      RecordBatches.withPartialTail(bytes)
          .forEach(it -> all.add(RecordBatch.at(bytes, it.position())));
    }
    return all;
  }

  List<Record> records(String topic, int partition) {
    List<Record> all = new ArrayList<>();
    batches(topic, partition).stream()
        .filter(it -> !it.isControl())
        .forEach(it -> it.records(1 << 24).forEach(all::add));
    return all;
  }

  List<String> values(String topic, int partition) {
    return records(topic, partition).stream()
        .filter(it -> it.value() != null)
        .map(it -> UTF_8.decode(it.value().duplicate()).toString().strip())
        .toList();
  }

  List<String> delivered(int partitions) {
    return IntStream.range(0, partitions)
        .boxed()
        .flatMap(it -> values("now", it).stream())
        .toList();
  }
}
