package io.barnabas.cli.mirrors;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.mirror.LinkStatus;
import io.barnabas.client.mirror.MirrorAdmin;
import io.barnabas.client.mirror.TopicStatus;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.Difference.Severity;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.OffsetSpan;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the brokers to compare the two clusters, and prints the result. */
record Verification(MirrorAdmin admin, String link, PrintStream out) {
  /** Long enough to compare a very large number of partitions. */
  private static final int ANSWER_TIMEOUT_MS = 540_000;

  /** Short, because a link is often deleted after its source cluster is gone. */
  private static final int DELETION_TIMEOUT_MS = 15_000;

  private static final int SPANS_AT_ONCE = 5_000;
  private static final long REPORT_MS = 10_000;
  private static final String UNKNOWN = "The clusters could not be compared.";

  /**
   * @param seconds how long to retry a failed request
   */
  void verify(TopicChoice choice, boolean readsAll, int seconds) {
    LinkStatus status = admin.status(link);
    List<String> notCopied = choice.isAll() ? status.notCopied() : List.of();
    MirrorText.section(out, "Not copied", notCopied);
    if (!choice.isAll()) {
      var _ = choice.of(status);
    }
    MirrorAnswer.Compared found = compare(choice, seconds, UNKNOWN);
    List<Difference> differences = new ArrayList<>(found.differences());
    differences.removeIf(it -> it.isRemark() && notCopied.contains(it.text()));
    if (readsAll) {
      compareRecords(found.spans(), seconds)
          .forEach(
              it -> differences.add(new Difference(Severity.LASTING, it.topic(), it.mismatch())));
    }
    require(differences, "the clusters differ");
    if (found.topics() == 0) {
      throw new ClientException("link " + link + " has no topics to compare");
    }
    printAgreement(found);
  }

  /**
   * @param promoted the newly promoted topics, listed explicitly because the link's filter may not
   *     match them
   */
  void afterCutover(TopicChoice choice, List<String> promoted) {
    List<String> topics = new ArrayList<>(choice.comparison(true).topics());
    topics.addAll(promoted);
    MirrorAnswer.Compared found =
        compare(
            new TopicChoice(topics, choice.excluded()),
            30,
            "The topics are writable, but the cutover could not be verified. Run --verify to try again.");
    require(found.differences(), "the topics are writable, but the clusters differ");
    if (found.topics() == 0) {
      throw new ClientException(
          "the topics are writable, but link "
              + link
              + " selects none of them. --verify --topics compares them");
    }
    printAgreement(found);
  }

  /** Compares without waiting for the mirror to catch up. Returns empty if the comparison fails. */
  Optional<List<Difference>> glance(TopicChoice choice) {
    try {
      return Optional.of(
          admin
              .ask(link, choice.comparison(false), MirrorAnswer.Compared.class, ANSWER_TIMEOUT_MS)
              .differences());
    } catch (ClientException _) {
      return Optional.empty();
    }
  }

  /**
   * Requires --force if records are stranded at the source, because nothing monitors the source
   * once the link is deleted.
   */
  void beforeDeletion(boolean force) {
    LinkStatus status = admin.status(link);
    if (status.topics().isEmpty() || !status.topics().stream().allMatch(TopicStatus::isPromoted)) {
      return;
    }
    List<Difference> differences = status.differences();
    try {
      var all = new TopicChoice(List.of(), List.of()).comparison(false);
      List<Difference> now =
          admin.ask(link, all, MirrorAnswer.Compared.class, DELETION_TIMEOUT_MS).differences();
      // If a source leader does not respond, fall back on the differences that the link found
      // earlier.
      Set<String> unsure =
          now.stream()
              .filter(it -> it.severity() == Severity.PASSING)
              .map(Difference::topic)
              .collect(Collectors.toSet());
      differences =
          Stream.concat(
                  now.stream(), differences.stream().filter(it -> unsure.contains(it.topic())))
              .toList();
    } catch (ClientException e) {
      out.println(
          "The source could not be checked: " + MirrorText.plain(String.valueOf(e.getMessage())));
    }
    MirrorText.section(out, "Left at the source", texts(differences, false));
    if (!force && differences.stream().anyMatch(Difference::isStranded)) {
      throw new ClientException(
          "records are stranded at the source, so link %s is not deleted. Stop their producers and save what you need, then repeat this with --force"
              .formatted(link));
    }
  }

  private MirrorAnswer.Compared compare(TopicChoice choice, int seconds, String afterTimeout) {
    try {
      return new CommandPoller(out, seconds)
          .get(
              () ->
                  admin.ask(
                      link,
                      choice.comparison(true),
                      MirrorAnswer.Compared.class,
                      ANSWER_TIMEOUT_MS),
              afterTimeout);
    } catch (ServerErrorException e) {
      throw new ClientException(e.getMessage() + System.lineSeparator() + afterTimeout, e);
    }
  }

  /** Returns the spans that differ, each starting at its first mismatched record. */
  private List<OffsetSpan> compareRecords(List<OffsetSpan> spans, int seconds) {
    Deque<OffsetSpan> open = new ArrayDeque<>(spans);
    List<OffsetSpan> differing = new ArrayList<>();
    long compared = 0;
    long compacted = 0;
    for (long reportAtMs = CommandPoller.nowMs() + REPORT_MS; !open.isEmpty(); ) {
      List<OffsetSpan> some =
          Stream.generate(open::remove).limit(Math.min(open.size(), SPANS_AT_ONCE)).toList();
      var question = new MirrorQuestion.CompareRecords(some, false);
      MirrorAnswer.Records found =
          new CommandPoller(out, seconds)
              .get(
                  () -> admin.ask(link, question, MirrorAnswer.Records.class, ANSWER_TIMEOUT_MS),
                  UNKNOWN);
      open.addAll(found.left());
      differing.addAll(found.differing());
      compared += found.compared();
      compacted += found.compacted();
      if (CommandPoller.nowMs() >= reportAtMs) {
        reportAtMs = CommandPoller.nowMs() + REPORT_MS;
        out.println(
            "Offsets left: "
                + open.stream().mapToLong(it -> it.toOffset() - it.fromOffset()).sum());
      }
    }
    out.println("Records that are equal: " + compared + ".");
    if (compacted > 0) {
      out.println("Records that compaction has left in one cluster only: " + compacted + ".");
    }
    return differing;
  }

  private void require(List<Difference> differences, String otherwise) {
    MirrorText.section(out, "Warnings", texts(differences, true));
    List<String> lines = texts(differences, false);
    MirrorText.section(out, "Differences", lines);
    if (!lines.isEmpty()) {
      throw new ClientException(otherwise + ": " + MirrorText.some(lines, "; ", 1));
    }
  }

  private void printAgreement(MirrorAnswer.Compared found) {
    out.printf(
        "Both clusters agree. Topics compared: %s. Groups: %s.%n", found.topics(), found.groups());
  }

  static List<String> texts(List<Difference> differences, boolean areRemarks) {
    return differences.stream()
        .filter(it -> it.isRemark() == areRemarks)
        .map(Difference::text)
        .distinct()
        .toList();
  }
}
