package io.barnabas.console.alert;

import io.barnabas.client.ClientException;
import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.console.group.TransactionWaits;
import io.barnabas.console.history.HistoryConnection;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the lag of all groups, raises lag alerts, and records the lag in the history. */
final class LagSampler {
  private static final Logger log = LoggerFactory.getLogger(LagSampler.class);

  /**
   * True in the training run for the JVM's AOT cache. That run skips the database, whose classes
   * would otherwise be cached and loaded at every start.
   */
  private static final boolean IS_REHEARSAL = Boolean.getBoolean("barnabas.rehearsal");

  private final Supplier<List<GroupLag>> source;
  private final Function<List<PartitionLag>, Map<PartitionLag, TransactionWaits.Wait>> waits;
  private final Alerting alerting;
  private final HistoryConnection history;
  private final Channels channels;
  private volatile List<GroupLag> groups = List.of();
  private boolean isLagFailing;
  private boolean isHistoryFailing;

  LagSampler(
      Supplier<List<GroupLag>> source,
      Function<List<PartitionLag>, Map<PartitionLag, TransactionWaits.Wait>> waits,
      Alerting alerting,
      HistoryConnection history,
      Channels channels) {
    this.source = source;
    this.waits = waits;
    this.alerting = alerting;
    this.history = history;
    this.channels = channels;
  }

  /**
   * The groups of the last sample. Empty if that sample failed, so that stale lag does not look
   * current.
   */
  List<GroupLag> groups() {
    return groups;
  }

  /**
   * @param areCoordinatorsUp whether a group that is not listed is really gone
   */
  synchronized void sample(boolean areCoordinatorsUp) {
    // Reload the channels first, so that a hung lag check can't keep alerts from reaching a
    // channel.
    String failure = tryHistory(channels::reload);
    check(areCoordinatorsUp);
    if (failure.isEmpty() && !groups.isEmpty() && !IS_REHEARSAL) {
      failure = tryHistory(this::record);
    }
    if (isShuttingDown()) {
      return;
    }
    if (!failure.isEmpty() && !isHistoryFailing) {
      log.warn("Lag history is not recorded: {}", failure);
    }
    isHistoryFailing = !failure.isEmpty();
    alerting.report(
        isHistoryFailing ? List.of(Finding.of(Kind.HISTORY_FAILED, "", 0)) : List.of(),
        finding -> finding.kind() == Kind.HISTORY_FAILED);
  }

  /** A shutdown interrupts the sample, whose failures then say nothing about the cluster. */
  private static boolean isShuttingDown() {
    return Thread.currentThread().isInterrupted();
  }

  private void check(boolean areCoordinatorsUp) {
    try {
      groups = source.get();
      isLagFailing = false;
    } catch (ClientException e) {
      if (isShuttingDown()) {
        return;
      }
      if (!isLagFailing) {
        log.warn("Consumer lag check failed: {}", e.getMessage());
      }
      isLagFailing = true;
      groups = List.of();
      alerting.report(List.of(Finding.of(Kind.LAG_UNKNOWN, "", 0)), _ -> false);
      return;
    }
    Map<String, Boolean> isKnown =
        groups.stream()
            .collect(Collectors.toMap(GroupCheck::about, GroupCheck::isKnown, Boolean::logicalAnd));
    alerting.reportOfGroups(
        alerting.groupCheck.add(groups, waits),
        finding ->
            finding.kind() == Kind.GROUP_BEHIND
                ? isKnown.getOrDefault(finding.about(), areCoordinatorsUp)
                : finding.kind() == Kind.LAG_UNKNOWN || finding.kind() == Kind.MORE_GROUPS_BEHIND,
        alerting.groupCheck::topicsOf);
  }

  /** Skips groups whose lag is unknown, which the chart would show as zero. */
  private void record() throws IOException {
    List<GroupLag> known = new ArrayList<>(groups);
    known.removeIf(group -> !GroupCheck.isKnown(group));
    history.ask(
        it -> {
          it.add(System.currentTimeMillis(), known);
          return true;
        });
  }

  private interface Step {
    void run() throws IOException;
  }

  private static String tryHistory(Step step) {
    try {
      step.run();
      return "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
