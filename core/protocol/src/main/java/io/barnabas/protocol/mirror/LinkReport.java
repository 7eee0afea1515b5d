package io.barnabas.protocol.mirror;

import java.util.List;
import java.util.function.Predicate;

/**
 * The status report of a link's coordinator.
 *
 * @param revision the link revision that the coordinator used
 * @param syncedAtMs when a sync last succeeded; -1 if never
 * @param problem why the last sync failed; empty if it succeeded
 * @param waitsFor the conditions that block a cutover
 * @param differences the differences that mirroring will not reconcile
 */
public record LinkReport(
    String link,
    long revision,
    long syncedAtMs,
    String problem,
    List<String> notCopied,
    List<String> waitsFor,
    List<Difference> differences) {

  /** Returns the differences that raise an alert even if the link is healthy. */
  public List<String> alerts() {
    return differences.stream()
        .filter(it -> it.severity() == Difference.Severity.LASTING)
        .map(Difference::text)
        .toList();
  }

  /** Returns a copy without the differences of topics that don't match. */
  public LinkReport only(Predicate<String> topics) {
    List<Difference> theirs =
        differences.stream().filter(it -> it.topic().isEmpty() || topics.test(it.topic())).toList();
    return new LinkReport(link, revision, syncedAtMs, problem, notCopied, waitsFor, theirs);
  }
}
