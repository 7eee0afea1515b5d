package io.barnabas.cli.mirrors;

import io.barnabas.cli.TabTable;
import io.barnabas.client.mirror.LinkStatus;
import io.barnabas.client.mirror.TopicStatus;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorProgress;
import java.io.PrintStream;
import java.util.List;

/** What a failover may have lost. Its table comes from the metadata, so it can be printed again. */
final class FailoverReport {
  private FailoverReport() {}

  static void print(PrintStream out, LinkStatus before, LinkStatus after) {
    List<TopicStatus> topics =
        after.topics().stream().filter(it -> it.stored().isFailover()).toList();
    if (topics.isEmpty()) {
      out.println("A cutover promoted these topics, with all their records.");
      return;
    }
    TabTable table =
        new TabTable(
            "TOPIC",
            "PARTITION",
            "COPIED-END",
            "LAST-SOURCE-END",
            "KNOWN-MISSING",
            "ABORTED-TRANSACTIONS");
    long missing = 0;
    long aborted = 0;
    int unknown = 0;
    for (TopicStatus topic : topics) {
      List<MirrorPartition> partitions = topic.stored().partitions();
      for (int i = 0; i < partitions.size(); i++) {
        MirrorPartition.End end = partitions.get(i).end();
        // A source that ends before the copy has another log.
        long gap = end.sourceOffset() < 0 ? -1 : end.sourceOffset() - end.offset();
        table.add(
            topic.name(),
            i,
            end.offset(),
            MirrorText.number(end.sourceOffset()),
            MirrorText.number(gap),
            end.abortedTransactions());
        missing += Math.max(0, gap);
        unknown += gap < 0 ? 1 : 0;
        aborted += end.abortedTransactions();
      }
    }
    table.print(out);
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
