package io.barnabas.console.alert;

import io.barnabas.console.post.Notice;
import io.barnabas.console.web.BadRequestException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Keeps the alerts that are on, and knows what is to be posted when they fire and resolve. */
final class Alerts {
  private static final int MAX_SILENCES = 500;

  private final Map<String, Active> all = new LinkedHashMap<>();
  private final Map<String, Silence> silences = new LinkedHashMap<>();

  /**
   * @param samples in how many in a row it was found, up to as many as make it fire
   * @param wasPosted false while it has only fired under a silence
   */
  record Active(Finding finding, long sinceMs, int samples, boolean wasPosted) {
    boolean fires() {
      return samples >= finding.kind().samples;
    }
  }

  Alerts(List<Active> firing, List<Silence> silences) {
    firing.forEach(active -> all.put(active.finding().name(), active));
    silences.forEach(silence -> this.silences.put(silence.about(), silence));
  }

  /**
   * Takes a sample, and gives the news.
   *
   * @param wasChecked whether the sample would have shown a finding; no other is resolved
   */
  List<Notice> add(List<Finding> found, Predicate<Finding> wasChecked, long nowMs) {
    return add(found, wasChecked, UnaryOperator.identity(), nowMs);
  }

  /**
   * The same.
   *
   * @param ending adds to a resolved finding why it has ended
   */
  synchronized List<Notice> add(
      List<Finding> found,
      Predicate<Finding> wasChecked,
      UnaryOperator<Finding> ending,
      long nowMs) {
    silences.values().removeIf(silence -> silence.untilMs() <= nowMs);
    List<Notice> news = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Finding finding : found) {
      if (names.add(finding.name())) {
        all.put(finding.name(), advance(finding, nowMs, news));
      }
    }
    for (Active active : List.copyOf(all.values())) {
      Finding finding = active.finding();
      if (!names.contains(finding.name()) && wasChecked.test(finding)) {
        all.remove(finding.name());
        if (active.fires()) {
          // A channel that has heard of an alert hears of its end, even under a silence.
          news.add(notice(ending.apply(finding), true, nowMs, !active.wasPosted()));
        }
      }
    }
    return news;
  }

  /** One that outlasts its silence is posted then. */
  private Active advance(Finding finding, long nowMs, List<Notice> news) {
    Active before = all.getOrDefault(finding.name(), new Active(finding, nowMs, 0, false));
    int samples = Math.min(before.samples() + 1, finding.kind().samples);
    boolean fires = samples == finding.kind().samples;
    boolean posts = fires && !before.wasPosted() && !isSilent(finding, nowMs);
    if (posts || (fires && !before.fires())) {
      news.add(notice(finding, false, nowMs, !posts));
    }
    return new Active(finding, before.sinceMs(), samples, before.wasPosted() || posts);
  }

  private static Notice notice(Finding finding, boolean isResolved, long atMs, boolean isSilent) {
    return new Notice(
        finding.name(),
        finding.kind().name(),
        finding.about(),
        isResolved,
        atMs,
        AlertText.of(finding, isResolved),
        ChineseAlertText.of(finding, isResolved),
        isSilent);
  }

  private boolean isSilent(Finding finding, long nowMs) {
    String name = finding.name();
    return silences.values().stream().anyMatch(it -> it.untilMs() > nowMs && it.covers(name));
  }

  synchronized void silence(Silence silence, long nowMs) {
    if (silence.untilMs() <= nowMs) {
      silences.remove(silence.about());
    } else if (silences.size() < MAX_SILENCES || silences.containsKey(silence.about())) {
      silences.put(silence.about(), silence);
    } else {
      throw new BadRequestException("there are " + MAX_SILENCES + " silences; end one first");
    }
  }

  synchronized List<Silence> silences() {
    return List.copyOf(silences.values());
  }

  synchronized List<Active> firing() {
    return all.values().stream().filter(Active::fires).toList();
  }

  /** What goes wrong now, the worst first. */
  List<Alert> current(long nowMs) {
    return shown(false, Optional::of, nowMs);
  }

  /** The same with what was found too recently to fire. */
  List<Alert> withPending(long nowMs) {
    return shown(true, Optional::of, nowMs);
  }

  /**
   * @param view returns the part of a finding that a user may see
   */
  synchronized List<Alert> shown(
      boolean withPending, Function<Finding, Optional<Finding>> view, long nowMs) {
    return all.values().stream()
        .filter(active -> withPending || active.fires())
        .sorted(Comparator.comparing(active -> active.finding().kind()))
        .flatMap(
            active ->
                view.apply(active.finding()).map(it -> shown(it, active.sinceMs(), nowMs)).stream())
        .toList();
  }

  private Alert shown(Finding finding, long sinceMs, long nowMs) {
    return new Alert(
        finding.name(),
        finding.kind().name(),
        finding.about(),
        AlertText.of(finding, false),
        sinceMs,
        isSilent(finding, nowMs),
        ChineseAlertText.of(finding, false),
        finding.kind().isCritical);
  }
}
