package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.store.LocalMetadataStore;
import io.barnabas.metadata.store.MetadataStore;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.simulated.SimulatedProcess;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Configs that were committed before anybody saw that they can't be used. */
class CommittedConfigTest {
  private final SimulatedBroker broker = SimulatedBroker.started(2);

  private static ConfigRecord record(ConfigResource resource, String name, String value) {
    return new ConfigRecord()
        .resourceType(resource.type().id())
        .resourceName(resource.name())
        .name(name)
        .value(value);
  }

  /** Puts records into the metadata log of a broker that is stopped, past all checks. */
  private void commit(List<Message> records) {
    SimulatedProcess process = broker.world().start(broker.volume(), 1);
    LocalMetadataStore store =
        new LocalMetadataStore(process.shards().getFirst(), SimulatedBroker.LOG_DIR, 1);
    Epoch epoch = new Epoch();
    CompletableFuture<Void> done = new CompletableFuture<>();
    process
        .shards()
        .getFirst()
        .execute(
            () ->
                store
                    .open(epoch)
                    .thenCompose(_ -> store.append(epoch.current, records))
                    .thenCompose(_ -> store.close())
                    .thenAccept(done::complete));
    assertThat(broker.world().runUntil(done::isDone, 1_000_000_000L)).isTrue();
  }

  /** Hears under which epoch the store can be written. */
  private static final class Epoch implements MetadataStore.Listener {
    int current;

    @Override
    public void onSnapshot(long lastOffset, List<Message> records) {}

    @Override
    public void onCommitted(long baseOffset, List<Message> records) {}

    @Override
    public void onLeaderChanged(int leaderId, int epoch) {
      current = epoch;
    }
  }

  private IncrementalAlterConfigsResponse setForAllBrokers(int operation, String value) {
    AlterableConfig change =
        new AlterableConfig().name("log.roll.ms").value(value).configOperation((byte) operation);
    AlterConfigsResource brokers =
        new AlterConfigsResource()
            .resourceType(ConfigResource.Type.BROKER.id())
            .resourceName("")
            .configs(List.of(change));
    return broker
        .connect()
        .ask(1, new IncrementalAlterConfigsRequest().resources(List.of(brokers)));
  }

  @Test
  void aSettingThatNoTopicCanHaveIsNotCommitted() {
    assertThat(setForAllBrokers(0, "0").responses().getFirst().errorMessage())
        .startsWith("Invalid value 0 for configuration log.roll.ms");
    new Topics(broker.connect()).create("orders", 1);
  }

  @Test
  void aCommittedSettingThatCanNotBeUsedStopsNoStart() {
    Topics before = new Topics(broker.connect());
    before.create("orders", 2);
    before.produce("orders", 0, Topics.batch(10));
    broker.stop();
    commit(
        List.of(
            record(ConfigResource.ALL_BROKERS, "log.roll.ms", "0"),
            record(ConfigResource.ofTopic("orders"), "segment.jitter.ms", "-1")));

    broker.start();

    Topics after = new Topics(broker.connect());
    assertThat(after.produce("orders", 0, Topics.batch(10)).baseOffset()).isEqualTo(1);
    after.create("payments", 1);
    assertThat(Topics.error(after.produce("payments", 0, Topics.batch(10))))
        .isEqualTo(ErrorCode.NONE);
    assertThat(setForAllBrokers(1, null).responses().getFirst().errorCode()).isZero();
  }

  @Test
  void anInheritedSettingIsShownAndBlocksNoOtherChange() {
    broker.stop();
    commit(
        List.of(
            record(ConfigResource.ALL_BROKERS, "num.io.threads", "16"),
            record(ConfigResource.ALL_BROKERS, "a.plugins.setting", "1")));
    broker.start();

    assertThat(setForAllBrokers(0, "5000").responses().getFirst().errorMessage()).isNull();
    var all =
        new DescribeConfigsRequest.DescribeConfigsResource()
            .resourceType(ConfigResource.Type.BROKER.id())
            .resourceName("");
    DescribeConfigsResponse described =
        broker.connect().ask(4, new DescribeConfigsRequest().resources(List.of(all)));
    assertThat(described.results().getFirst().configs())
        .map(it -> it.name() + "=" + it.value())
        .containsExactly("log.roll.ms=5000", "num.io.threads=16");
  }

  /** Strimzi restarts a node until it reports the value of its file. */
  @Test
  void aNodeReportsItsOwnValueInPlaceOfAnInheritedOneThatItIgnores() {
    broker.stop();
    commit(List.of(record(ConfigResource.ALL_BROKERS, "num.io.threads", "16")));
    broker.start();

    var node =
        new DescribeConfigsRequest.DescribeConfigsResource()
            .resourceType(ConfigResource.Type.BROKER.id())
            .resourceName("1")
            .configurationKeys(List.of("num.io.threads"));
    DescribeConfigsResponse described =
        broker.connect().ask(4, new DescribeConfigsRequest().resources(List.of(node)));
    assertThat(described.results().getFirst().configs()).map(it -> it.value()).containsExactly("8");
  }
}
