package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.config.ConfigTable;
import io.barnabas.config.UpdateMode;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A new broker with a topic "t". Each setting is applied to the broker, the topic or the group "g",
 * depending on its name.
 */
record SettingTrial(SimulatedBroker broker, Uuid topicId) {
  static final byte TOPIC = 2;
  static final byte BROKER = 4;
  static final byte GROUP = 32;

  /**
   * Starts a trial.
   *
   * @param settings space-separated name=value pairs; broker settings are set statically
   */
  static SettingTrial with(String settings) {
    SimulatedBroker broker =
        new SimulatedBroker(1)
            .set("offsets.topic.num.partitions", "1")
            .set("transaction.state.log.num.partitions", "1")
            .set("share.coordinator.state.topic.num.partitions", "1")
            .set("log.journal.file.bytes", "2097152");
    List<String> lines = Stream.of(settings.split(" ")).filter(it -> !it.isEmpty()).toList();
    lines.stream().filter(SettingTrial::isBrokers).forEach(it -> broker.set(name(it), value(it)));
    broker.start();
    SettingTrial trial = new SettingTrial(broker, new Topics(broker.connect()).create("t", 1));
    lines.stream().filter(it -> !isBrokers(it)).forEach(trial::set);
    return trial;
  }

  /**
   * Returns a trial that starts with the setting and, for a dynamic broker setting, a second trial
   * that sets it at run time.
   */
  static List<SettingTrial> eachWay(String beside, String line) {
    SettingTrial inFile = with(beside + " " + line);
    if (!isBrokers(line)
        || ConfigTable.BROKER.require(name(line)).updateMode() == UpdateMode.READ_ONLY) {
      return List.of(inFile);
    }
    return List.of(inFile, with(beside).set(line));
  }

  SettingTrial set(String line) {
    assertThat(trySet(line)).as(line).isEqualTo(ErrorCode.NONE);
    return this;
  }

  ErrorCode trySet(String line) {
    if (isBrokers(line)) {
      return alter(BROKER, "", line);
    }
    return ConfigTable.TOPIC.find(name(line)) == null
        ? alter(GROUP, "g", line)
        : alter(TOPIC, "t", line);
  }

  ErrorCode alter(byte type, String resourceName, String line) {
    var resource =
        new AlterConfigsResource()
            .resourceType(type)
            .resourceName(resourceName)
            .configs(List.of(new AlterableConfig().name(name(line)).value(value(line))));
    IncrementalAlterConfigsResponse response =
        ask(1, new IncrementalAlterConfigsRequest().resources(List.of(resource)));
    return ErrorCode.forCode(response.responses().getFirst().errorCode());
  }

  <R extends Message> R ask(int version, Message request) {
    return broker.connect().ask(version, request);
  }

  /**
   * Sends FindCoordinator, and waits until the coordinator's internal topic is created and loaded.
   */
  void findCoordinator(int type, String key) {
    ask(6, new FindCoordinatorRequest().keyType((byte) type).coordinatorKeys(List.of(key)));
    broker.runForMs(1_000);
  }

  void produce(RecordBatchBuilder batch) {
    assertThat(new Topics(broker.connect()).produce("t", 0, batch.build()).errorCode()).isZero();
  }

  /** The batches of a topic's first partition. */
  List<RecordBatch> batches(String topic) {
    List<RecordBatch> all = new ArrayList<>();
    for (int before = -1; all.size() > before; ) {
      before = all.size();
      var partition =
          new FetchRequest.FetchPartition()
              .fetchOffset(all.isEmpty() ? 0 : all.getLast().nextOffset())
              .partitionMaxBytes(1 << 20);
      var wanted = new FetchRequest.FetchTopic().topic(topic).partitions(List.of(partition));
      FetchResponse response = ask(11, new FetchRequest().topics(List.of(wanted)));
      RecordBatches.whole(response.responses().getFirst().partitions().getFirst().records().bytes())
          .forEach(all::add);
    }
    return all;
  }

  private static boolean isBrokers(String line) {
    return ConfigTable.BROKER.find(name(line)) != null;
  }

  private static String name(String line) {
    return line.substring(0, line.indexOf('='));
  }

  private static String value(String line) {
    return line.substring(line.indexOf('=') + 1);
  }
}
