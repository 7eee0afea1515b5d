package io.barnabas.conformance.answers;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.release.PreviousRelease;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A sweep finds a fault that is compiled into the broker, and shrinks its sequence. */
@Tag("long")
@Timeout(900)
class PlantedDifferencesTest {
  private static final int MAX_SEEDS = 600;

  enum Fault {
    EVERY_PARTITION_MAY_EXCEED_ITS_LIMIT(
        "broker/node",
        "broker/fetch/FetchData",
        "Math.min(remainingBytes, target.wanted().maxBytes())",
        "remainingBytes",
        "Fetch responses"),
    ABORTED_TRANSACTIONS_ARE_NOT_NAMED(
        "broker/node",
        "broker/fetch/FetchAnswer",
        "sent.sizeBytes() == 0",
        "sent.sizeBytes() >= 0",
        "Fetch responses.partitions.abortedTransactions"),
    A_READER_NEEDS_NO_ACL(
        "broker/node",
        "broker/fetch/Fetch",
        "call.rights().allow(Needed.ON_TOPIC, TOPIC, name)",
        "true",
        "Fetch responses.partitions.errorCode in TOPIC_AUTHORIZATION_FAILED"),
    THE_LONGEST_METADATA_IS_REFUSED(
        "core/coordinator",
        "coordinator/group/offset/OffsetCommitDraft",
        "> metadataMaxChars",
        ">= metadataMaxChars",
        "OFFSET_METADATA_TOO_LARGE"),
    A_MEMBER_OF_A_LATER_EPOCH_IS_NOT_FENCED(
        "core/coordinator",
        "coordinator/group/consumer/MemberAdmission",
        "epoch == member.epoch()",
        "epoch >= member.epoch()",
        "FENCED_MEMBER_EPOCH"),
    A_PENDING_OFFSET_COUNTS_AS_STABLE(
        "core/coordinator",
        "coordinator/group/offset/OffsetFetches",
        "requireStable && !pending.isEmpty()",
        "false",
        "UNSTABLE_OFFSET_COMMIT"),
    A_SECOND_PROCESS_TAKES_AN_INSTANCE_ID(
        "core/coordinator",
        "coordinator/group/consumer/MemberAdmission",
        "before.memberId().equals(memberId)",
        "true",
        "UNRELEASED_INSTANCE_ID"),
    ACQUIRED_RECORDS_ARE_NOT_SENT(
        "core/coordinator",
        "coordinator/share/delivery/Acquisition",
        "batches.forEach(joined::put)",
        "batches.stream().limit(1).forEach(joined::put)",
        "ShareFetch responses.partitions.records"),
    A_REJECTED_RECORD_IS_DELIVERED_AGAIN(
        "core/coordinator",
        "coordinator/share/delivery/AcquiredRecordTransitions",
        "giveUp(span, Span.State.REJECTED)",
        "retry(span)",
        "ShareFetch responses"),
    A_REDELIVERY_EXCEEDS_AN_EXACT_LIMIT(
        "core/coordinator",
        "coordinator/share/delivery/Acquisition",
        "long count = demand.isExact() ?",
        "long count = demand.isExact() && span.deliveryCount() == 0 ?",
        "ShareFetch responses.partitions.acquiredRecords"),
    TWO_MEMBERS_GET_THE_SAME_SHARE_PARTITIONS(
        "core/coordinator",
        "coordinator/group/share/SimpleAssignor",
        "free == 1 ? null : free - 1",
        "free",
        "wholeGroup.division"),
    A_TASK_IS_HANDED_OVER_BEFORE_IT_IS_REVOKED(
        "core/coordinator",
        "coordinator/group/streams/TaskReconciliation",
        "other.current().holdsActive(task)",
        "false",
        "wholeGroup.owned");

    private final String source;
    private final String right;
    private final String wrong;
    private final String symptom;

    Fault(String module, String type, String right, String wrong, String symptom) {
      this.source = "../../" + module + "/src/main/java/io/barnabas/" + type + ".java";
      this.right = right;
      this.wrong = wrong;
      this.symptom = symptom;
    }
  }

  /** Barnabas with patched classes at the front of its class path. */
  private record Patched(Path classes) implements Make {
    @Override
    public List<String> prepare(BrokerSettings settings, String java, List<String> options)
        throws IOException {
      List<String> command = new ArrayList<>(Make.barnabas().prepare(settings, java, options));
      command.removeIf(it -> it.contains("SharedArchive"));
      int classPath = command.indexOf("-cp") + 1;
      command.set(classPath, classes + File.pathSeparator + command.get(classPath));
      return command;
    }

    @Override
    public Command storageTool(List<String> arguments) throws IOException {
      return Make.barnabas().storageTool(arguments);
    }
  }

  @ParameterizedTest
  @EnumSource
  void isFound(Fault fault, @TempDir Path folder) throws Exception {
    assertFound(fault.name(), plant(fault, folder.resolve("classes")), fault.symptom, folder);
  }

  /** After a compaction, 0.5.0 sent responses without a record although records followed. */
  @Test
  void theEmptyResponsesOfAReleaseAreFound(@TempDir Path folder) throws Exception {
    Make release = PreviousRelease.build("3954c6176e94fe9371680c63d200304314cace2a");
    assertFound("0.5.0", release, "onlyEmptyBatches", folder);
  }

  private static void assertFound(String name, Make faulty, String symptom, Path folder)
      throws Exception {
    SweepReport report = new SweepReport(Path.of("target", "sweep", "planted", name));
    try (SweepCluster ours = SweepCluster.start(faulty, 1, folder.resolve("ours"));
        SweepCluster kafka =
            SweepCluster.start(KafkaServer.V4_4.make(), 1, folder.resolve("kafka"))) {
      new Sweep(kafka, ours, report)
          .run(
              0,
              seed ->
                  seed < MAX_SEEDS
                      && scriptsOf(symptom, report).stream().noneMatch(SweepReport::isShort));
    }
    report.write();

    assertThat(scriptsOf(symptom, report)).anyMatch(SweepReport::isShort);
  }

  private static List<String> scriptsOf(String symptom, SweepReport report) {
    return report.findings().entrySet().stream()
        .filter(it -> it.getKey().contains(symptom))
        .map(Map.Entry::getValue)
        .toList();
  }

  private static Make plant(Fault fault, Path classes) throws IOException {
    Path source = Path.of(fault.source);
    String text = Files.readString(source);
    assertThat(text).containsOnlyOnce(fault.right);
    Path changed =
        Files.writeString(
            Files.createDirectories(classes).resolve(source.getFileName()),
            text.replace(fault.right, fault.wrong));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", classes.toString(), changed.toString()))
        .isZero();
    return new Patched(classes);
  }
}
