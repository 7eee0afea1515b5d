package io.barnabas.protocol.mirror;

import java.util.List;
import java.util.function.Predicate;

/**
 * What a link's coordinator knows.
 *
 * @param revision of the link that it worked with
 * @param syncedAtMs when a round last succeeded; -1 if none has
 * @param problem why the last round failed; empty if it did not
 * @param waitsFor what holds a cutover back
 * @param differences those that the link will not mend
 */
public record LinkReport(
    String link,
    long revision,
    long syncedAtMs,
    String problem,
    List<String> notCopied,
    List<String> waitsFor,
    List<Difference> differences) {

  /** What raises an alert although the link works. */
  public List<String> alerts() {
    return differences.stream()
        .filter(it -> it.severity() == Difference.Severity.LASTING)
        .map(Difference::text)
        .toList();
  }

  /** Without the differences of other topics. */
  public LinkReport only(Predicate<String> topics) {
    List<Difference> theirs =
        differences.stream().filter(it -> it.topic().isEmpty() || topics.test(it.topic())).toList();
    return new LinkReport(link, revision, syncedAtMs, problem, notCopied, waitsFor, theirs);
  }
}
