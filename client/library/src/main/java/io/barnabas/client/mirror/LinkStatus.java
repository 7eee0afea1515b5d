package io.barnabas.client.mirror;

import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.LinkDescription;
import io.barnabas.protocol.mirror.LinkReport;
import io.barnabas.protocol.mirror.LinkSettings;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorProgress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The status of one mirror link, combined from all brokers.
 *
 * <p>Internal: applications have no use for it.
 *
 * @param report empty until the link's coordinator has run with the current settings
 * @param failures the errors of the brokers that did not report
 */
public record LinkStatus(
    LinkDescription link,
    Optional<LinkReport> report,
    List<TopicStatus> topics,
    List<String> failures) {

  /**
   * Combines the link and topic metadata from one broker with the progress and reports from all
   * brokers.
   */
  public static List<LinkStatus> of(
      MirrorDescription stored, Collection<MirrorDescription> responses, List<String> failures) {
    Map<String, List<MirrorProgress>> progress =
        responses.stream()
            .flatMap(it -> it.progress().stream())
            .collect(Collectors.groupingBy(MirrorProgress::topic));
    List<LinkStatus> all = new ArrayList<>();
    for (LinkDescription link : stored.links()) {
      Optional<LinkReport> report =
          responses.stream()
              .flatMap(it -> it.reports().stream())
              .filter(it -> it.link().equals(link.name()) && it.revision() >= link.revision())
              .max(Comparator.comparingLong(LinkReport::syncedAtMs));
      List<TopicStatus> topics =
          stored.topics().stream()
              .filter(it -> it.link().equals(link.name()))
              .map(it -> TopicStatus.of(it, progress.getOrDefault(it.name(), List.of())))
              .toList();
      all.add(new LinkStatus(link, report, topics, failures));
    }
    return all;
  }

  public LinkStatus only(Predicate<String> names) {
    return new LinkStatus(
        link,
        report.map(it -> it.only(names)),
        topics.stream().filter(it -> names.test(it.name())).toList(),
        failures);
  }

  public List<String> names(Predicate<TopicStatus> which) {
    return topics.stream().filter(which).map(TopicStatus::name).toList();
  }

  public String source() {
    return link.settings().getOrDefault(LinkSettings.BOOTSTRAP_SERVERS, "");
  }

  /** Returns the total lag in offsets, or -1 if any partition's lag is unknown. */
  public long lag() {
    return topics.stream().anyMatch(it -> it.lag() < 0)
        ? -1
        : topics.stream().mapToLong(TopicStatus::lag).sum();
  }

  public Stream<MirrorProgress> progress() {
    return topics.stream().flatMap(it -> it.progress().stream());
  }

  /** Returns the problems that affect the whole link. */
  public List<String> linkProblems() {
    String own =
        report.map(LinkReport::problem).orElse("the link's coordinator has not reported yet");
    return Stream.concat(Stream.of(own).filter(it -> !it.isEmpty()), failures.stream()).toList();
  }

  public List<String> problems() {
    return Stream.of(
            linkProblems().stream(),
            alerts().stream(),
            topics.stream().flatMap(it -> it.problems().stream()))
        .flatMap(it -> it)
        .toList();
  }

  /** Returns the differences between the clusters that mirroring will not reconcile. */
  public List<Difference> differences() {
    return report.map(LinkReport::differences).orElse(List.of());
  }

  public List<String> alerts() {
    return report.map(LinkReport::alerts).orElse(List.of());
  }

  public List<String> waitsFor() {
    return report.map(LinkReport::waitsFor).orElse(List.of());
  }

  public List<String> notCopied() {
    return Stream.of(
            report.stream().flatMap(it -> it.notCopied().stream()),
            topics.stream().flatMap(TopicStatus::gaps),
            link.deletedTopics().stream()
                .map(it -> "topic " + it + ": it was deleted here; --start mirrors it again"))
        .flatMap(it -> it)
        .distinct()
        .toList();
  }
}
