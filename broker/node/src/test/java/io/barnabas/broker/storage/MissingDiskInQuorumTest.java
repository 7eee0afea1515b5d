package io.barnabas.broker.storage;

import static io.barnabas.broker.storage.Mounts.A;
import static io.barnabas.broker.storage.Mounts.B;
import static io.barnabas.broker.storage.Mounts.BOTH;
import static io.barnabas.broker.storage.Mounts.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.environment.Volume.Mount;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 of a quorum loses a disk. Each topic has partition 0 on A and partition 1 on B. */
@Tag("slow")
class MissingDiskInQuorumTest {
  private final Map<String, String> settings = new HashMap<>(Map.of("log.dirs", BOTH));
  private SimulatedQuorum quorum = SimulatedQuorum.ofVoters(3, 3);
  private ClusterImage image;

  private void start(int... nodes) {
    IntStream.of(nodes).mapToObj(it -> quorum.begin(it, settings)).toList().stream()
        .map(quorum::await)
        .toList()
        .getFirst()
        .follow(it -> image = it);
    runFor(3);
  }

  private void runFor(long seconds) {
    quorum.world().runFor(seconds * 1_000_000_000);
  }

  private Mounts kill(int node) {
    quorum.kill(node);
    quorum.volume(node).restart();
    return new Mounts(quorum.volume(node));
  }

  private void create(String name, Integer... replicas) {
    CreatableTopic topic =
        new CreatableTopic()
            .name(name)
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(
                IntStream.range(0, 2)
                    .mapToObj(
                        it ->
                            new CreatableReplicaAssignment()
                                .partitionIndex(it)
                                .brokerIds(List.of(replicas)))
                    .toList());
    quorum.connect(1).ask(5, new CreateTopicsRequest().timeoutMs(10_000).topics(List.of(topic)));
    runFor(3);
    assertThat(List.of(produce(name, 0), produce(name, 1))).containsOnly(0L);
  }

  private PartitionImage partition(String topic, int number) {
    return image.topics().findPartition(topic, number);
  }

  private long produce(String topic, int number) {
    return new Topics(quorum.connect(Math.max(1, partition(topic, number).leader())))
        .produce(topic, number, Topics.batch(10))
        .baseOffset();
  }

  private void awaitFullIsr() {
    quorum.await(
        () -> partition("three", 0).isr().size() + partition("three", 1).isr().size() == 6);
  }

  @ParameterizedTest
  @CsvSource({"1,mount", "1,restart", "1,give-up", "3,mount", "3,restart", "3,give-up"})
  void anOnlyReplicaWaitsAndOthersAreFetchedAgain(int nodes, String end) throws IOException {
    quorum = SimulatedQuorum.ofVoters(3, nodes);
    start(IntStream.rangeClosed(1, nodes).toArray());
    create("one", 1);
    if (nodes == 3) {
      create("three", 1, 2, 3);
    }
    Mounts mounts = kill(1);
    mounts.unmount(B);
    start(1);
    if (nodes == 3) {
      awaitFullIsr();
    }
    assertThat(produce("one", 0)).isEqualTo(1);
    assertThat(produce("one", 1)).isNegative();
    assertThat(quorum.volume(1).list(B)).isEmpty();

    switch (end) {
      case "mount" -> mounts.mount(B);
      case "give-up" -> mounts.giveUp(B, A, A, B);
      default -> {
        kill(1).mount(B);
        start(1);
      }
    }
    runFor(5);
    assertThat(produce("one", 1)).isEqualTo(end.equals("give-up") ? 0 : 1);
    assertThat(quorum.volume(1).exists(B.resolve("three-1"))).isFalse();
  }

  /** Starts node 3 unformatted with a single log directory, and then unmounts that directory. */
  private Mounts unmountOnlyDirectory(Path metadata) throws IOException {
    quorum = SimulatedQuorum.growing(3);
    settings.putAll(Map.of("log.dirs", A.toString(), "metadata.log.dir", metadata.toString()));
    start(1, 2, 3);
    create("one", 3);
    create("three", 1, 2, 3);
    Mounts mounts = kill(3);
    mounts.dropRosters();
    mounts.unmount(A);
    return mounts;
  }

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void onlyReplicasWaitThoughNoDirectoryIsLeft(boolean isSeparate, boolean returns)
      throws IOException {
    Path metadata = isSeparate ? C : A;
    Mounts mounts = unmountOnlyDirectory(metadata);
    start(3);
    awaitFullIsr();
    assertThat(produce("one", 0)).isNegative();
    kill(3);
    start(3);
    assertThat(produce("one", 0)).isNegative();

    if (returns) {
      kill(3).mount(A);
      start(3);
    } else {
      mounts.giveUp(A, metadata, A);
    }
    runFor(5);
    awaitFullIsr();
    assertThat(produce("one", 0)).isEqualTo(returns ? 1 : 0);
  }

  /** Brokers 2 to 4 have one log directory each; the controller, node 1, has no replica. */
  private void startBesideController() {
    quorum = SimulatedQuorum.ofVoters(3, 1);
    settings.put("log.dirs", A.toString());
    start(1);
    startBrokers(2, 3, 4);
    create("three", 2, 3, 4);
  }

  private void startBrokers(int... nodes) {
    for (int node : nodes) {
      String listener = "PLAINTEXT://127.0.0.1:" + (10_000 + node);
      quorum.await(quorum.begin(node, Map.of("process.roles", "broker", "listeners", listener)));
    }
  }

  private void assertNoneMissing() {
    runFor(3);
    for (int node = 2; node <= 4; node++) {
      var survey = DirectorySurvey.read(quorum.volume(node), node, List.of(A), Optional.of(A));
      assertThat(survey.missing()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mount", "mount in reverse", "give-up", "format"})
  void replicasWaitIfNoBrokerHasADirectoryLeft(String end) throws IOException {
    startBesideController();
    kill(2).unmount(A);
    runFor(15);
    assertThat(produce("three", 0)).isEqualTo(1); // broker 2 misses this record
    kill(3).unmount(A);
    kill(4).unmount(A);
    startBrokers(2, 3, 4);
    runFor(40);
    assertThat(produce("three", 0)).isNegative();
    List.of(2, 3, 4).forEach(this::kill);
    startBrokers(4, 3, 2);
    runFor(20);
    assertThat(produce("three", 0)).isNegative();

    for (int node : end.equals("mount in reverse") ? List.of(4, 3, 2) : List.of(2, 3, 4)) {
      if (end.startsWith("mount")) {
        kill(node).mount(A);
        startBrokers(node);
        runFor(40);
      } else if (end.equals("format")) {
        Mounts mounts = kill(node);
        mounts.volume().deleteRecursively(A);
        mounts.volume().createDirectoriesDurably(A);
        mounts.format(A, Path.of(A + ".away"));
        startBrokers(node);
      } else {
        new Mounts(quorum.volume(node)).giveUp(A, A, A);
      }
    }
    awaitFullIsr();
    assertThat(produce("three", 0)).isEqualTo(end.startsWith("mount") ? 2 : 0);
    assertNoneMissing();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWipedBrokerNeedsNoCommand(boolean isLastInSync) throws IOException {
    startBesideController();
    int[] peers = isLastInSync ? new int[] {3, 4} : new int[0];
    IntStream.of(peers).forEach(this::kill);
    quorum.await(() -> partition("three", 0).isr().size() == 3 - peers.length);
    kill(2).unmount(A);
    startBrokers(2);
    runFor(15);
    startBrokers(peers);
    awaitFullIsr();

    assertThat(produce("three", 0)).isEqualTo(1);
    assertNoneMissing();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  void aDiskThatIsLostInAPowerCutNeedsNoCommand(int node) throws IOException {
    startBesideController();
    List.of(2, 3, 4).forEach(this::kill);
    new Mounts(quorum.volume(node)).unmount(A);
    startBrokers(2, 3, 4);
    awaitFullIsr();

    assertThat(produce("three", 0)).isEqualTo(1);
    assertNoneMissing();
  }

  @Test
  void anOnlyReplicaUnderTheMountPointDoesNotBeginAgain() throws IOException {
    unmountOnlyDirectory(A);
    start(3);
    create("meanwhile", 3);
    kill(3).mount(A);
    start(3);

    assertThat(produce("one", 0)).isEqualTo(1);
    assertThat(produce("meanwhile", 0)).isNegative();
  }

  @Test
  void aDiskThatIsMountedOverAFolderInUseDoesNotEndTheWait() throws IOException {
    Mounts mounts = unmountOnlyDirectory(C);
    start(3);
    quorum.volume(3).move(A, B);
    quorum.volume(3).createDirectories(A);
    mounts.mount(A);
    runFor(5);
    mounts.unmount(A);
    quorum.volume(3).delete(A);
    quorum.volume(3).move(B, A);
    runFor(20);

    assertThat(partition("one", 0).replicaSet().isOffline(3)).isTrue();
    assertThat(quorum.volume(3).exists(Path.of(A + ".away", "log-directories"))).isFalse();
  }

  @Test
  void aNodeThatWasFormattedAsAWholeBeginsEmpty() throws IOException {
    unmountOnlyDirectory(A).format(A, Path.of(A + ".away"));
    start(3);
    awaitFullIsr();

    assertThat(produce("one", 0)).isZero();
  }

  @Test
  void aNodeStartsThoughItsFirstDirectoryCannotBeRead() {
    settings.put("metadata.log.dir", C.toString());
    start(1, 2, 3);
    create("one", 1);
    kill(1);
    quorum.volume(1).setFaults(it -> it.path().startsWith(A) ? Fault.FAIL : Fault.NONE);
    start(1);

    assertThat(List.of(produce("one", 0), produce("one", 1))).containsExactly(-1L, 1L);
  }

  @Test
  void aReplacedDiskWithoutOnlyReplicasNeedsNoCommand() throws IOException {
    start(1, 2, 3);
    create("three", 1, 2, 3);
    kill(1).unmount(B);
    start(1);
    awaitFullIsr();
    assertThat(quorum.volume(1).exists(B.resolve("three-1"))).isTrue();

    create("one", 1);
    assertThat(produce("three", 1)).isEqualTo(1);
    kill(1).mount(B); // the old disk was only unmounted
    start(1);
    awaitFullIsr();
    assertThat(List.of(produce("one", 0), produce("one", 1))).containsOnly(1L);
  }

  private void startWithMountPoint(Path point) {
    start(1, 2, 3);
    kill(1);
    quorum.volume(1).setMount(point, new Mount(point, true));
    start(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBareMountPointIsNoReplacedDisk(boolean isInFstab) throws IOException {
    startWithMountPoint(B);
    create("three", 1, 2, 3);
    Mounts mounts = kill(1);
    mounts.unmount(B);
    quorum.volume(1).setMount(B, isInFstab ? new Mount(B, false) : new Mount(B.getRoot(), true));
    start(1);
    awaitFullIsr();
    assertThat(quorum.volume(1).list(B)).isEmpty();

    mounts.mount(B);
    quorum.volume(1).setMount(B, new Mount(B, true));
    runFor(5);
    create("one", 1);
    assertThat(quorum.volume(1).exists(B.resolve("one-0"))).isTrue();
  }

  @Test
  void aDiskThatWasReplacedAtItsMountPointIsNoLongerMissing() throws IOException {
    startWithMountPoint(B);
    create("three", 1, 2, 3);
    kill(1).unmount(B);
    start(1);
    awaitFullIsr();
    runFor(3);

    var survey = DirectorySurvey.read(quorum.volume(1), 1, List.of(A, B), Optional.of(A));
    assertThat(survey.missing()).isEmpty();
  }

  @Test
  void aNodeKeepsNoMetadataUnderABareMountPoint() throws IOException {
    startWithMountPoint(A);
    Mounts mounts = kill(1);
    mounts.unmount(A);
    mounts.format(A, B);
    quorum.volume(1).setMount(A, new Mount(A.getRoot(), true));

    assertThatThrownBy(() -> start(1)).hasMessageContaining("mount its disk");
  }

  @Test
  void replicasAreFetchedAgainOnlyWhereThereIsRoom() throws IOException {
    start(1, 2, 3);
    create("one", 1);
    create("three", 1, 2, 3);
    for (int i = 0; i < 4; i++) {
      new Topics(quorum.connect(1)).produce("three", 1, Topics.batch(900_000));
    }
    kill(1).unmount(B);
    start(1);
    quorum.volume(1).setCapacity(quorum.volume(1).usedBytes() + 3_000_000);
    runFor(40);
    assertThat(quorum.volume(1).exists(A.resolve("three-1"))).isFalse();
    assertThat(produce("one", 0)).isEqualTo(1);

    quorum.volume(1).setCapacity(Long.MAX_VALUE);
    awaitFullIsr();
  }

  @Test
  void replicasAreFetchedAgainThoughTheBrokerMayNotDescribeLogDirs() throws IOException {
    settings.put(
        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    settings.put("allow.everyone.if.no.acl.found", "true");
    quorum = SimulatedQuorum.ofVoters(3, 1);
    Map<String, String> ofBrokers = new HashMap<>(settings);
    ofBrokers.put("process.roles", "broker");
    settings.put("super.users", "User:ANONYMOUS");
    start(1);
    quorum.await(quorum.begin(2, ofBrokers));
    quorum.await(quorum.begin(3, ofBrokers));
    create("one", 1);
    create("three", 1, 2, 3);
    AclCreation onlyClusterAction =
        new AclCreation()
            .resourceType(ResourceType.CLUSTER.id())
            .resourceName(ResourceType.CLUSTER_NAME)
            .resourcePatternType(ResourcePattern.LITERAL_ID)
            .principal("User:*")
            .host("*")
            .operation(Operation.CLUSTER_ACTION.id())
            .permissionType((byte) 3);
    quorum.connect(1).ask(2, new CreateAclsRequest().creations(List.of(onlyClusterAction)));
    kill(1).unmount(B);
    start(1);
    awaitFullIsr();
    assertThat(quorum.volume(1).exists(A.resolve("three-1"))).isTrue();
  }

  @Test
  void aReplacedDiskTakesAllReplicasOfTheOldOne() throws IOException {
    start(1, 2, 3);
    create("more", 1, 2, 3);
    create("three", 1, 2, 3);
    Mounts mounts = kill(1);
    mounts.volume().move(A.resolve("more-0"), B.resolve("more-0"));
    start(1);
    kill(1).unmount(B);
    start(1);
    awaitFullIsr();

    assertThat(quorum.volume(1).list(B).stream().map(it -> it.name()))
        .contains("more-0", "more-1", "three-1");
  }

  @Test
  void replicasThatAreAllUnmountedDoNotBeginEmpty() throws IOException {
    start(1, 2, 3);
    create("three", 1, 2, 3);
    for (int node = 1; node <= 3; node++) {
      kill(node).unmount(B);
    }
    start(1, 2, 3);
    runFor(60);
    assertThat(produce("three", 1)).isNegative();

    for (int node = 1; node <= 3; node++) {
      new Mounts(quorum.volume(node)).mount(B);
    }
    awaitFullIsr();
    assertThat(produce("three", 1)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aControllerWithoutItsMetadataLogRejoinsOnceFormatted(boolean isSeparate) throws IOException {
    Path metadata = isSeparate ? C : A;
    settings.put("metadata.log.dir", metadata.toString());
    start(1, 2, 3);
    create("one", 1);
    create("three", 1, 2, 3);
    kill(1).unmount(metadata);
    assertThatThrownBy(() -> start(1)).hasMessageContaining("format --ignore-formatted");

    kill(1).format(metadata, B);
    start(1);
    awaitFullIsr();
    assertThat(produce("one", 0)).isEqualTo(isSeparate ? 1 : -1);
    assertThat(produce("one", 1)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aMetadataDiskThatIsUnmountedWhileRunningGetsNoNewLog(int nodes) throws IOException {
    quorum = SimulatedQuorum.ofVoters(3, nodes);
    start(IntStream.rangeClosed(1, nodes).toArray());
    create("one", 1);
    Mounts mounts = new Mounts(quorum.volume(1));
    quorum.volume(1).setFaults(it -> it.path().startsWith(A) ? Fault.FAIL : Fault.NONE);
    runFor(5);
    quorum.volume(1).setFaults(FaultPlan.NONE);
    mounts.unmount(A);
    runFor(20);
    assertThat(quorum.volume(1).list(A)).isEmpty();

    mounts.mount(A);
    runFor(40);
    assertThat(List.of(produce("one", 0), produce("one", 1))).containsOnly(1L);
  }
}
