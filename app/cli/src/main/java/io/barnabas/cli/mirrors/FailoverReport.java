package io.barnabas.cli.mirrors;

import io.barnabas.cli.TextTable;
import io.barnabas.client.mirror.LinkStatus;
import io.barnabas.client.mirror.TopicStatus;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorProgress;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports the records that a failover may have lost. The table is built from stored metadata, so it
 * can be printed again later.
 */
final class FailoverReport {
  private FailoverReport() {}

  private record Row(String topic, int partition, MirrorPartition.End end) {
    long gap() {
      // Negative means unknown. If the source ends before the mirror, their logs have diverged.
      return end.sourceOffset() < 0 ? -1 : end.sourceOffset() - end.offset();
    }
  }

  static void print(PrintStream out, LinkStatus before, LinkStatus after) {
    List<TopicStatus> topics =
        after.topics().stream().filter(it -> it.stored().isFailover()).toList();
    if (topics.isEmpty()) {
      out.println("A cutover promoted these topics, with all their records.");
      return;
    }
    List<Row> rows = new ArrayList<>();
    for (TopicStatus topic : topics) {
      List<MirrorPartition> partitions = topic.stored().partitions();
      for (int i = 0; i < partitions.size(); i++) {
        rows.add(new Row(topic.name(), i, partitions.get(i).end()));
      }
    }
    new TextTable<>(rows)
        .column("TOPIC", Row::topic)
        .column("PARTITION", Row::partition)
        .column("COPIED-END", it -> it.end.offset())
        .column("LAST-SOURCE-END", it -> MirrorText.number(it.end.sourceOffset()))
        .column("KNOWN-MISSING", it -> MirrorText.number(it.gap()))
        .column("ABORTED-TRANSACTIONS", it -> it.end.abortedTransactions())
        .printTabbed(out);
    long missing = rows.stream().mapToLong(it -> Math.max(0, it.gap())).sum();
    long unknown = rows.stream().filter(it -> it.gap() < 0).count();
    long aborted = rows.stream().mapToLong(it -> it.end.abortedTransactions()).sum();
    out.println(
        "Offsets known to be missing: "
            + missing
            + ". Whatever the source took after the last fetch is missing too.");
    if (unknown > 0) {
      out.println("Partitions whose loss is unknown: " + unknown + ".");
    }
    before
        .progress()
        .mapToLong(MirrorProgress::contactAgeMs)
        .max()
        .ifPresent(
            ms ->
                out.println(
                    "The oldest last fetch was at least "
                        + MirrorText.duration(ms)
                        + " before the failover."));
    out.println("Transactions aborted, counted in each partition: " + aborted + ".");
    out.println(
        "A transaction across partitions may be committed in some, and aborted or missing in others.");
    MirrorText.section(
        out,
        "Had failed before",
        before.topics().stream()
            .filter(TopicStatus::hasFailed)
            .flatMap(it -> it.problems().stream())
            .toList());
  }
}
