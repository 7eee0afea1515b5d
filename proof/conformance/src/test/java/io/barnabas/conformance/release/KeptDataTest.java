package io.barnabas.conformance.release;

import static io.barnabas.conformance.release.KeepData.CODECS;
import static io.barnabas.conformance.release.KeepData.GROUP;
import static io.barnabas.conformance.release.KeepData.PARTITION;
import static io.barnabas.conformance.release.KeptCluster.outputOf;
import static java.util.stream.Collectors.toUnmodifiableSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.release.KeptCluster.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The current version can read and extend all the data that earlier releases wrote through {@link
 * KeepData}.
 */
@Order(1) // the slowest test class starts first
@Timeout(240)
class KeptDataTest {
  /** The archives of all other releases must have a summary, lag blocks and seeded replicas. */
  private static final Set<String> BEFORE_0_6_0 =
      Set.of(PreviousRelease.FIRST, "0b32389a", "cde3cb18", "b3c6d5f2", "3954c617");

  /** The archives of all other releases must have the barriers, the claim and a crashed node. */
  private static final Set<String> BEFORE_0_7_0 =
      Stream.concat(BEFORE_0_6_0.stream(), Stream.of("bebd81a3")).collect(toUnmodifiableSet());

  /**
   * The restores run beside the other cases, but one at a time, or they would starve each other.
   */
  private static final String RESTORES = "restores of kept data";

  private static final String OWNER = KeptBucket.FOLDER + "/owner/";
  private static final String POINTS = KeptBucket.FOLDER + "/backup/points/";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private boolean hasFormatsOf060;
  private boolean hasFormatsOf070;
  private boolean hasSeededReplicas;
  private KeptSource source;

  @BeforeEach
  void prepareSource() throws IOException {
    source = new KeptSource(folder);
  }

  @AfterEach
  void endSource() throws IOException {
    source.close();
  }

  /** {@code -Dkept=TEXT} selects the archives whose names contain the text. */
  static List<Path> archives() throws IOException {
    String wanted = System.getProperty("kept", "");
    try (Stream<Path> files = Files.list(KeptCluster.ARCHIVES)) {
      return files.filter(it -> it.getFileName().toString().contains(wanted)).sorted().toList();
    }
  }

  /** Returns every release's single-node archive, and the latest release's cluster archives. */
  static List<Path> usualArchives() throws IOException {
    String last = PreviousRelease.name();
    return archives().stream()
        .filter(it -> modeOf(it) == Mode.SINGLE || last.equals(commitOf(it)))
        .toList();
  }

  static Stream<Path> clustersOfEarlierReleases() throws IOException {
    List<Path> usual = usualArchives();
    return archives().stream().filter(it -> !usual.contains(it));
  }

  private static String commitOf(Path archive) {
    return archive.getFileName().toString().split("-", 2)[0];
  }

  static List<Path> bucketsOfSingleNodes() throws IOException {
    return archivesWith(OWNER, it -> modeOf(it) == Mode.SINGLE);
  }

  static List<Path> bucketsOfClusters() throws IOException {
    return archivesWith(OWNER, it -> modeOf(it) != Mode.SINGLE);
  }

  static List<Path> restorePointsOfEarlierReleases() throws IOException {
    String last = PreviousRelease.name();
    return archivesWith(POINTS, it -> !last.equals(commitOf(it)));
  }

  private static List<Path> archivesWith(String path, Predicate<Path> wanted) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path archive : archives().stream().filter(wanted).toList()) {
      String names = outputOf(Command.run("", List.of("tar", "-ztf", archive.toString())));
      if (names.contains(path)) {
        found.add(archive);
      }
    }
    return found;
  }

  static Stream<Path> archivesOfThePreviousRelease() throws IOException {
    String last = PreviousRelease.name();
    assertThat(KeptCluster.ARCHIVES.resolve(last + "-single.tgz")).exists();
    return archives().stream().filter(it -> last.equals(commitOf(it)));
  }

  static Stream<Path> archivesWithACrashedNode() throws IOException {
    return archives().stream()
        .filter(it -> modeOf(it) == Mode.SINGLE && !BEFORE_0_7_0.contains(commitOf(it)));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("usualArchives")
  void opensWhole(Path archive) throws Exception {
    openAndCheck(archive);
  }

  @Tag("long")
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("clustersOfEarlierReleases")
  void aClusterOfAnEarlierReleaseOpensWhole(Path archive) throws Exception {
    openAndCheck(archive);
  }

  private void openAndCheck(Path archive) throws Exception {
    try (KeptCluster cluster = unpack(archive)) {
      start(cluster, Make.barnabas());
      startSource(cluster);
      writeOnAndCheck(cluster, archive, 1);
      if (hasBucket()) {
        assertThat(
                outputOf(
                    cluster.barnabas("restore --rehearse --config " + cluster.propertiesFile())))
            .contains("at the restore point", "tiered-0: start offset 2")
            .doesNotContain("Gap");
      }
      checkWithKcat(cluster);
      if (hasSeededReplicas) {
        new KeptSeededReplicas(cluster, folder).endTieringAndCheck();
      }
    }
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("archivesWithACrashedNode")
  void aCompactedJournalFileIsReplayed(Path archive) throws Exception {
    extract(archive);
    new KeptCrash(folder).recoverAndCheck();
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("archivesWithACrashedNode")
  void aCrashedNodeIsPreparedForKafka(Path archive) throws Exception {
    extract(archive);
    new KeptCrash(folder).rollBackAndCheck();
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("archivesWithACrashedNode")
  void aNodeThatWasPreparedForKafkaIsTakenOverAgain(Path archive) throws Exception {
    extract(archive);
    new KeptCrash(folder).takeOverAndCheck();
  }

  @Tag("long")
  @Timeout(1200)
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("archivesOfThePreviousRelease")
  void isUpgradedAndRolledBackNodeByNode(Path archive) throws Exception {
    Make previous = PreviousRelease.build();
    try (KeptCluster cluster = unpack(archive)) {
      start(cluster, previous);
      cluster.rollTo(Make.barnabas());
      cluster.useToolsOf(previous);
      startSource(cluster);
      writeOnAndCheck(cluster, archive, 1);
      checkWithKcat(cluster);
      cluster.rollTo(previous);
      writeOnAndCheck(cluster, archive, 2);
    }
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ResourceLock(RESTORES)
  @ParameterizedTest
  @MethodSource("bucketsOfSingleNodes")
  void isRestoredFromTheBucketAlone(Path archive) throws Exception {
    restoreAndCheck(archive);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("bucketsOfClusters")
  void aClusterIsRestoredFromTheBucketAlone(Path archive) throws Exception {
    restoreAndCheck(archive);
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ResourceLock(RESTORES)
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("archivesOfThePreviousRelease")
  void isRestoredToAnEarlierPoint(Path archive) throws Exception {
    restoreEarlierPointAndCheck(archive);
  }

  @Tag("long")
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("restorePointsOfEarlierReleases")
  void anEarlierReleaseIsRestoredToAnEarlierPoint(Path archive) throws Exception {
    restoreEarlierPointAndCheck(archive);
  }

  private void restoreEarlierPointAndCheck(Path archive) throws Exception {
    extract(archive);
    try (KeptCluster cluster =
        new KeptCluster(folder.resolve("restored"), Mode.SINGLE, this::withBucketAndSource)) {
      KeptPoints points = new KeptPoints(cluster, folder);
      outputOf(
          cluster.barnabas(
              "restore --cluster-id RestoredRestoredRestoA --at %s --config %s"
                  .formatted(points.earlierTime(), cluster.propertiesFile())));
      cluster.start(Make.barnabas());

      points.checkEarlier();
      assertThat(cluster.offset(PARTITION, OffsetSpec.latest())).isZero();
      new KeptSchemas(cluster).writeOnAndCheckRestored();
      new KeptLargeBatches(cluster).writeOnAndCheck(1);
    }
  }

  /**
   * Restores a new single node from the bucket alone, and checks the data that applications would
   * read.
   */
  private void restoreAndCheck(Path archive) throws Exception {
    extract(archive);
    Mode writtenIn = modeOf(archive);
    try (KeptCluster cluster =
        new KeptCluster(folder.resolve("restored"), Mode.SINGLE, this::withBucketAndSource)) {
      String config = " " + cluster.propertiesFile();
      String restore = "restore --cluster-id RestoredRestoredRestoA --config" + config;
      if (KeptPoints.areIn(folder) && KeptPoints.isNewestPartial(folder)) {
        restorePartialPoint(cluster, restore);
      } else {
        outputOf(cluster.barnabas("verify --bucket" + config));
        outputOf(cluster.barnabas(restore));
      }
      cluster.start(Make.barnabas());

      assertThat(cluster.read(PARTITION, "read_committed", CODECS.getLast())).isEqualTo(CODECS);
      new KeptSchemas(cluster).writeOnAndCheckRestored();
      if (writtenIn != Mode.ZOOKEEPER) {
        new KeptShareGroup(cluster).writeOnAndCheck(1);
      }
      new KeptLargeBatches(cluster).writeOnAndCheck(1);
      new KeptBucket(cluster, folder, writtenIn).writeOnAndCheck(1);
      writeOnAndCheckLaterTopics(cluster, 1);
      KeptLinks links = new KeptLinks(cluster, source, folder, writtenIn);
      links.checkStates();
      source.start(Make.barnabas());
      links.writeOnAndCheck(1);
      try (Admin admin = cluster.admin()) {
        assertMetadata(admin);
      }
      checkWithKcat(cluster);
    }
  }

  private void checkWithKcat(KeptCluster cluster) throws IOException {
    if (KeptCleanedLog.isIn(folder)) {
      new KeptCleanedLog(cluster).checkWithKcat();
    }
  }

  /** Checks the topics that only the archives of later releases have. */
  private void writeOnAndCheckLaterTopics(KeptCluster cluster, int round) throws Exception {
    if (KeptPoints.areIn(folder)) {
      new KeptPoints(cluster, folder).writeOnAndCheck(round);
    }
    if (KeptSchedule.isIn(folder)) {
      new KeptSchedule(cluster).writeOnAndCheck(round);
    }
    if (KeptCleanedLog.isIn(folder)) {
      new KeptCleanedLog(cluster).writeOnAndCheck(round);
    }
    if (hasFormatsOf060) {
      new KeptSummary(cluster).writeOnAndCheck(round);
    }
    if (hasFormatsOf070) {
      new KeptSchemas(cluster).checkClaim();
    }
    if (hasSeededReplicas) {
      new KeptSeededReplicas(cluster, folder).writeOnAndCheck(round);
    }
  }

  /**
   * Before 0.6.0, a cluster's last restore points are partial, because at least its spare broker
   * was down. Later releases save that broker's partitions in its shutdown.
   */
  private static void restorePartialPoint(KeptCluster cluster, String restore) {
    String gap = "on-spare-0";
    assertThat(cluster.barnabas(restore).errors()).contains(gap, "--allow-gaps");
    assertThat(outputOf(cluster.barnabas(restore + " --allow-gaps")).lines())
        .filteredOn(it -> it.startsWith("Gap"))
        .allMatch(it -> it.startsWith("Gap: the point lacks"))
        .anyMatch(it -> it.contains(gap));
  }

  private KeptCluster unpack(Path archive) throws IOException {
    extract(archive);
    return new KeptCluster(
        folder, modeOf(archive), node -> hasBucket() ? withBucketAndSource(node) : node);
  }

  private void prepareFolders(KeptCluster cluster) throws IOException, SQLException {
    new KeptHistory(cluster, folder).makeRecent(hasFormatsOf060);
    int lastNode = cluster.hasSpare() ? cluster.spare() : 1;
    for (int id = 1; hasFormatsOf060 && id <= lastNode; id++) {
      renewIdentity(folder.resolve("node-" + id, "data", "file-identity"));
    }
    if (hasSeededReplicas) {
      new KeptSeededReplicas(cluster, folder).checkFolders();
    }
    if (hasFormatsOf070) {
      KeptSchemas.checkClaimIsIn(folder, cluster.mode());
      new KeptBucket(cluster, folder).checkRetentionFlags();
      checkBarriers(cluster);
    }
  }

  /** After the clean shutdown with ZooKeeper, the tiered topic has kept the barrier up. */
  private void checkBarriers(KeptCluster cluster) {
    for (int id = 1; id <= cluster.mode().nodes; id++) {
      KeptBarriers barriers = new KeptBarriers(folder.resolve("node-" + id, "data"));
      if (cluster.mode() == Mode.ZOOKEEPER) {
        assertThat(barriers.inLogDirectory()).isEmptyDirectory();
      } else {
        barriers.assertRaised();
      }
    }
  }

  /**
   * Makes unpacked files look like the originals, in the release's format. On a copy, or if a node
   * misreads this file, the schema ids skip ahead.
   */
  private static void renewIdentity(Path file) throws IOException {
    assertThat(file).content().matches("creationTime \\S+Z\n");
    // Where files have no creation time, Java reports the modification time instead.
    FileTime modified = Files.getLastModifiedTime(file);
    Files.writeString(file, "creationTime " + Files.getAttribute(file, "creationTime") + "\n");
    Files.setLastModifiedTime(file, modified);
  }

  private void extract(Path archive) throws IOException {
    outputOf(Command.run("", List.of("tar", "-zxf", archive.toString(), "-C", folder.toString())));
    hasFormatsOf060 = !BEFORE_0_6_0.contains(commitOf(archive));
    hasFormatsOf070 = !BEFORE_0_7_0.contains(commitOf(archive));
    hasSeededReplicas = hasFormatsOf060 && modeOf(archive) != Mode.SINGLE;
  }

  private static Mode modeOf(Path archive) {
    return Mode.valueOf(archive.toString().replaceAll(".*-|\\.tgz", "").toUpperCase(Locale.ROOT));
  }

  /** Also indicates links and drains, which were introduced in the same release as buckets. */
  private boolean hasBucket() {
    return Files.isDirectory(folder.resolve(KeptBucket.FOLDER));
  }

  private BrokerSettings withBucketAndSource(BrokerSettings node) {
    return source
        .reachedBy(KeptBucket.usedBy(node, folder))
        .with("balancer.interval.ms", "500")
        .with("log.retention.check.interval.ms", "500");
  }

  private void start(KeptCluster cluster, Make make) throws IOException, SQLException {
    prepareFolders(cluster);
    cluster.start(make);
    if (hasBucket() && cluster.hasSpare()) {
      cluster.startSpare(make);
    }
  }

  /** Checks the links' archived states first, because the links resume once the source is up. */
  private void startSource(KeptCluster cluster) throws IOException {
    if (hasBucket()) {
      new KeptLinks(cluster, source, folder).checkStates();
      source.start(Make.barnabas());
    }
  }

  /**
   * Verifies the archived data and the writes of earlier rounds, and writes more. Rounds start at
   * 1.
   */
  private void writeOnAndCheck(KeptCluster cluster, Path archive, int round) throws Exception {
    if (hasFormatsOf060 && round == 1) {
      new KeptSummary(cluster).checkLog();
    }
    if (hasBucket()) {
      new KeptBucket(cluster, folder).writeOnAndCheck(round);
      new KeptLinks(cluster, source, folder).writeOnAndCheck(round);
      if (cluster.hasSpare()) {
        new KeptDrain(cluster).check();
      }
    }
    writeOnAndCheckLaterTopics(cluster, round);
    writeOnAndCheckTransactions(cluster, round);
    new KeptHistory(cluster, folder).checkFirstSample();
    if (hasFormatsOf060) {
      new KeptHistory(cluster, folder).checkLag();
    }
    try (Admin admin = cluster.admin()) {
      assertMetadata(admin);
    }
    // The first release had none of the following features.
    if (!archive.getFileName().toString().startsWith(PreviousRelease.FIRST)) {
      new KeptSchemas(cluster).writeOnAndCheck(round);
      if (cluster.hasShareGroups()) {
        new KeptShareGroup(cluster).writeOnAndCheck(round);
      }
      new KeptLargeBatches(cluster).writeOnAndCheck(round);
    }
    cluster.awaitInSync();
  }

  private static void writeOnAndCheckTransactions(KeptCluster cluster, int round) throws Exception {
    List<String> added = IntStream.rangeClosed(1, round).mapToObj(it -> "new " + it).toList();
    try (var producer = cluster.producer("none")) {
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(PARTITION.topic(), added.getLast())).get();
      producer.commitTransaction();
    }
    Stream<String> withAborted = CODECS.stream().flatMap(codec -> Stream.of(codec, "uncommitted"));
    assertThat(cluster.read(PARTITION, "read_committed", added.getLast()))
        .isEqualTo(Stream.concat(CODECS.stream(), added.stream()).toList());
    assertThat(cluster.read(PARTITION, "read_uncommitted", added.getLast()))
        .isEqualTo(Stream.concat(withAborted, added.stream()).toList());
  }

  private static void assertMetadata(Admin admin) throws Exception {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, PARTITION.topic());
    var configs = admin.describeConfigs(List.of(topic)).all().get().get(topic);
    var offsets = admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get();
    assertThat(configs.get("retention.ms").value()).isEqualTo("-1");
    assertThat(offsets.get(PARTITION).offset()).isEqualTo(2);
    assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get())
        .containsExactly(KeepData.ACL);
  }
}
