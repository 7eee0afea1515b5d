package io.barnabas.broker.takeover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.Volume;
import io.barnabas.log.LateArrivals;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.directory.KafkaBarrier;
import io.barnabas.metadata.store.KafkaMetadataLog;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Our own metadata log is in Kafka's format: with Kafka's file of the last election in its folder
 * it is what a Kafka has left.
 */
class KafkaTakeoverTest {
  private static final Path DATA = SimulatedBroker.LOG_DIR;
  private static final Path METADATA = DATA.resolve("__cluster_metadata-0");
  private static final Path KEPT = DATA.resolve("__cluster_metadata-0.kafka");
  private static final Path MARK = DATA.resolve(".kafka_cleanshutdown");
  private static final String MARK_CONTENT = "{\"version\":0,\"brokerEpoch\":11}";

  private final SimulatedBroker broker = new SimulatedBroker(2).set("node.id", "4");
  private final Volume volume = broker.volume();
  private Uuid orders;

  @BeforeEach
  void leaveADirectoryOfKafkas() throws IOException {
    broker.start();
    orders = topics().create("orders", 2);
    topics().produce("orders", 1, Topics.batch(10));
    broker.stop();
    volume.delete(DATA.resolve("orders-1").resolve(LateArrivals.FILE_NAME));
    elect(4);
    put(MARK, MARK_CONTENT);
  }

  private Topics topics() {
    return new Topics(broker.connect());
  }

  private void elect(int... voters) throws IOException {
    StringBuilder named = new StringBuilder();
    for (int voter : voters) {
      named.append(named.isEmpty() ? "" : ",").append("{\"voterId\":%d}".formatted(voter));
    }
    put(
        METADATA.resolve("quorum-state"),
        "{\"leaderId\":%d,\"currentVoters\":[%s],\"data_version\":0}".formatted(voters[0], named));
  }

  private void put(Path file, String text) throws IOException {
    volume.replace(file, UTF_8.encode(text));
  }

  /** Every file below a folder with its content. */
  private Map<Path, ByteBuffer> files(Path folder) throws IOException {
    Map<Path, ByteBuffer> files = new TreeMap<>();
    for (Volume.Entry entry : volume.list(folder)) {
      Path path = folder.resolve(entry.name());
      if (entry.isFolder()) {
        files.putAll(files(path));
      } else {
        files.put(path.subpath(folder.getNameCount(), path.getNameCount()), volume.readFully(path));
      }
    }
    return files;
  }

  private MetadataResponseTopic onlyTopic() {
    MetadataResponse metadata = broker.connect().ask(12, new MetadataRequest().topics(null));
    assertThat(metadata.topics()).hasSize(1);
    return metadata.topics().getFirst();
  }

  private void assertRefused(String... words) throws IOException {
    Map<Path, ByteBuffer> before = files(DATA);
    assertThat(broker.failedStart())
        .isInstanceOf(TakeoverRefusedException.class)
        .message()
        .contains(words)
        .doesNotContain("\n");
    assertThat(files(DATA)).isEqualTo(before);
  }

  @Test
  void topicsAndRecordsAreThereAndKafkasLogIsKept() throws IOException {
    Map<Path, ByteBuffer> kafkas = files(METADATA);

    broker.start();

    assertThat(files(KEPT)).isEqualTo(kafkas);
    assertThat(volume.exists(METADATA.resolve("quorum-state"))).isFalse();
    assertThat(onlyTopic().topicId()).isEqualTo(orders);
    assertThat(onlyTopic().partitions())
        .allSatisfy(partition -> assertThat(partition.leaderId()).isEqualTo(4))
        .allSatisfy(partition -> assertThat(partition.leaderEpoch()).isEqualTo(1));
    assertThat(topics().produce("orders", 1, Topics.batch(10)).baseOffset()).isEqualTo(1);
  }

  private long logStartAfterTenMinutes() {
    broker.start();
    broker.runForMs(600_000);
    return topics().produce("orders", 1, Topics.batch(10)).logStartOffset();
  }

  /** The record is from 1970. */
  @Test
  void whatKafkaHasKeptForLongOutlastsTheDefaultRetention() {
    assertThat(logStartAfterTenMinutes()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, -1, true",
    "retention.ms, 86400000, true",
    "retention.ms, , true",
    "retention.bytes, 1000000, true",
    "segment.ms, 86400000, false"
  })
  void theDoctorHearsOfUnlimitedRetentionUntilItIsDecided(
      String name, String value, boolean decides) {
    broker.start();
    broker.stop();
    broker.start();
    assertThat(risks()).singleElement().asString().contains("1 topic keeps all records");

    var change =
        new AlterableConfig()
            .name(name)
            .value(value)
            .configOperation((byte) (value == null ? 1 : 0));
    var topic =
        new AlterConfigsResource()
            .resourceType((byte) 2)
            .resourceName("orders")
            .configs(List.of(change));
    broker.connect().ask(1, new IncrementalAlterConfigsRequest().resources(List.of(topic)));

    assertThat(risks()).hasSize(decides ? 0 : 1);
  }

  private List<String> risks() {
    return TaskStatus.in(broker.connect().ask(1, TaskStatus.request(4)))
        .orElseThrow()
        .lines()
        .stream()
        .filter(it -> it.startsWith(TaskStatus.RISK))
        .toList();
  }

  @Test
  void aTopicWithoutAnOldRecordIsProtectedToo() throws IOException {
    volume.replace(new SegmentPaths(DATA.resolve("orders-1"), 0).log(), ByteBuffer.allocate(0));
    broker.start();

    assertThat(risks()).singleElement().asString().contains("1 topic keeps all records");
  }

  @ParameterizedTest
  @CsvSource({
    "log.retention.hours, 24",
    "log.retention.hours, 168",
    "log.retention.minutes, 10080",
    "log.retention.ms, 604800000"
  })
  void aRetentionThatIsAskedForApplies(String name, String value) {
    broker.set(name, value);
    assertThat(logStartAfterTenMinutes()).isOne();
  }

  @Test
  void whatWasTakenOverStaysSo() throws IOException {
    broker.start();
    broker.stop();
    broker.start();
    assertThat(volume.exists(DATA.resolve("__cluster_metadata-0.kafka.2"))).isFalse();
    assertThat(onlyTopic().partitions().getFirst().leaderEpoch()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 9, 13, 17, 21, 25, 29, 33, 37})
  void aStartThatIsCutOffIsDoneAgain(int operations) throws IOException {
    long fatal = broker.volume().operations() + operations;
    broker.volume().setFaults(FaultPlan.onOperation(fatal, Fault.CRASH));
    try {
      broker.start();
    } catch (AssertionError expected) {
      // It never came to an end.
    }
    broker.volume().setFaults(FaultPlan.NONE);
    broker.crash();
    broker.start();

    assertThat(onlyTopic().topicId()).isEqualTo(orders);
    assertThat(topics().produce("orders", 1, Topics.batch(10)).baseOffset()).isEqualTo(1);
    assertThat(volume.exists(KEPT.resolve("quorum-state"))).isTrue();
  }

  @Test
  void theNodeIsThatOfTheDirectoryWhereTheConfigurationLeavesItOpen() {
    broker.unset("node.id");
    broker.start();
    assertThat(onlyTopic().partitions().getFirst().leaderId()).isEqualTo(4);
  }

  @Test
  void aDirectoryOfSeveralControllers() throws IOException {
    elect(4, 5, 6);
    assertRefused(DATA.toString(), "controllers [4, 5, 6]", "node 4", "Nothing was changed");
  }

  @Test
  void damagedMetadata() throws IOException {
    Path log = METADATA.resolve("00000000000000000000.log");
    ByteBuffer content = volume.readFully(log);
    content.put(70, (byte) ~content.get(70));
    volume.replace(log, content);
    assertRefused("Kafka's metadata in " + DATA, log + " is corrupt at byte 0");
  }

  @Test
  void aMetadataLogThatIsMissing() throws IOException {
    volume.deleteRecursively(METADATA);
    assertRefused(DATA.toString(), "orders-0", "no metadata log", "metadata.log.dir");
  }

  @Test
  void aMetadataLogInAnotherDirectory() throws IOException {
    Path first = SimulatedBroker.LOG_DIR.resolveSibling("first");
    broker.set("log.dirs", first + "," + DATA);
    assertRefused("The metadata log is in " + DATA, "set metadata.log.dir=" + DATA);
  }

  @Test
  void aDirectoryThatIsNotNamed() throws IOException {
    Path other = SimulatedBroker.LOG_DIR.resolveSibling("other");
    broker.set("log.dirs", DATA + "," + other);
    Path properties = DATA.resolve("meta.properties");
    String text = UTF_8.decode(volume.readFully(properties)).toString();
    put(properties, text.replaceAll("directory.id=.*", "directory.id=AAAAAAAAAAEAAAAAAAAAAg"));
    assertRefused("log directories with the ids", "name all of Kafka's log.dirs");
  }

  @Test
  void aDirectoryThatZooKeeperManages() throws IOException {
    put(DATA.resolve("meta.properties"), "version=0\nbroker.id=4\ncluster.id=c\n");
    Map<Path, ByteBuffer> before = files(DATA);
    assertThat(broker.failedStart()).hasMessageContainingAll(DATA.toString(), "ZooKeeper");
    assertThat(files(DATA)).isEqualTo(before);
  }

  @Test
  void aJournalFromBeforeKafkasLastRunIsNotReplayed() throws IOException {
    broker.start();
    topics().produce("orders", 1, Topics.batch(10));
    elect(4);
    new KafkaBarrier(DATA).lift(volume);
    volume.syncDirectory(DATA);
    broker.crash();
    assertThat(broker.failedStart())
        .hasMessageContainingAll("Apache Kafka has run on " + DATA, "*.journal");
    assertThat(volume.exists(DATA.resolve("1.journal"))).isTrue();
  }

  @Test
  void aKafkaThatHasFailedAtTheBarrierLeavesTheJournalValid() throws IOException {
    broker.start();
    topics().produce("orders", 1, Topics.batch(10));
    elect(4);
    broker.crash();
    broker.start();
    assertThat(new KafkaBarrier(DATA).exists(broker.volume())).isTrue();
    assertThat(topics().produce("orders", 1, Topics.batch(10)).baseOffset()).isEqualTo(2);
    broker.stop();
    assertThat(new KafkaBarrier(DATA).exists(broker.volume())).isFalse();
    assertThat(KafkaMetadataLog.keptIn(broker.volume(), DATA)).containsExactly(KEPT);
    assertThat(KafkaMetadataLog.isIn(broker.volume(), DATA)).isFalse();
  }
}
