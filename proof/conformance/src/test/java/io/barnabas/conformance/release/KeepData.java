package io.barnabas.conformance.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.release.KeptCluster.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs a release to write the data for {@link KeptDataTest}. Only {@code
 * proof/conformance/keep-data} runs this class. The ZooKeeper cluster shuts down cleanly; the other
 * clusters are killed.
 */
@Timeout(900)
class KeepData {
  static final TopicPartition PARTITION = new TopicPartition("kept", 0);
  static final String GROUP = "readers";
  static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
  static final AclBinding ACL =
      new AclBinding(
          new ResourcePattern(ResourceType.TOPIC, "ke", PatternType.PREFIXED),
          new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.ALLOW));

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @EnumSource
  void keep(Mode mode, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    String name = System.getProperty("keep.name") + "-" + mode.name().toLowerCase(Locale.ROOT);
    Path archive = Files.createDirectories(KeptCluster.ARCHIVES).resolve(name + ".tgz");
    assumeFalse(Files.exists(archive), archive + " is already recorded");
    Make release = new PreviousRelease(Path.of(System.getProperty("keep.home")));
    Files.createDirectories(folder.resolve(KeptBucket.FOLDER));
    try (KeptSource source = new KeptSource(folder);
        KeptCluster cluster =
            new KeptCluster(
                folder,
                mode,
                node -> KeptDrain.held(source.reachedBy(KeptBucket.usedBy(node, folder))))) {
      cluster.format(release);
      cluster.start(release);
      writeMetadata(cluster);
      KeptSchemas schemas = new KeptSchemas(cluster);
      schemas.write();
      if (cluster.hasShareGroups()) {
        new KeptShareGroup(cluster).write();
      }
      new KeptLargeBatches(cluster).write();
      KeptCleanedLog cleaned = new KeptCleanedLog(cluster);
      cleaned.write();
      KeptHistory history = new KeptHistory(cluster, folder);
      schemas.awaitClaim();
      history.writeLag(KeptCleanedLog.PARTITION);
      new KeptSchedule(cluster).write();
      new KeptSummary(cluster).write(folder);
      cleaned.clean(folder);
      KeptBucket bucket = new KeptBucket(cluster, folder);
      bucket.write();
      new KeptPoints(cluster, folder).write();
      KeptLinks links = new KeptLinks(cluster, source, folder);
      source.start(release);
      links.write();
      if (cluster.hasSpare()) {
        cluster.startSpare(release);
        new KeptSeededReplicas(cluster, folder).write();
        KeptDrain drain = new KeptDrain(cluster);
        links.placeOnSpare();
        drain.write();
        cluster.stopSpare();
      }
      links.writePromotions();
      writeTransactions(cluster);
      bucket.awaitBackup();
      history.awaitSamples();
      bucket.checkRetentionFlags();
      if (mode == Mode.ZOOKEEPER) {
        cluster.shutDownCleanly();
      }
    }
    if (mode == Mode.SINGLE) {
      new KeptCrash(folder).write(release);
    }
    pack(folder, archive);
  }

  private static void writeMetadata(KeptCluster cluster) throws Exception {
    cluster.createTopic(PARTITION.topic());
    cluster.createUser();
    try (Admin admin = cluster.admin()) {
      admin.createAcls(List.of(ACL)).all().get();
      admin
          .alterConsumerGroupOffsets(GROUP, Map.of(PARTITION, new OffsetAndMetadata(2)))
          .all()
          .get();
    }
  }

  /** Each producer aborts its predecessor's open transaction. The last transaction stays open. */
  private static void writeTransactions(KeptCluster cluster) throws Exception {
    for (String codec : CODECS) {
      var producer = cluster.producer(codec);
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(PARTITION.topic(), codec)).get();
      producer.commitTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(PARTITION.topic(), "uncommitted")).get();
      producer.close(Duration.ZERO);
    }
    try (Admin admin = cluster.admin()) {
      assertThat(admin.describeTransactions(List.of("till")).description("till").get().state())
          .hasToString("Ongoing");
    }
  }

  /** Excludes the disk reserve, which is megabytes of random data that a broker recreates. */
  private static void pack(Path folder, Path archive) throws IOException {
    String tar =
        "cd \"$0\"; tar -czf \"$1\" --sparse --owner=0 --group=0 --exclude=disk-reserve"
            + " first-sample earlier-point links.json bucket"
            + " */data */node-1/data $(find * -name version-2)";
    Command packed =
        Command.run("", List.of("sh", "-ec", tar, "" + folder, "" + archive.toAbsolutePath()));
    assertThat(packed.exitCode()).as(packed.errors()).isZero();
  }
}
