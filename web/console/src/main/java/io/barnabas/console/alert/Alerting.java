package io.barnabas.console.alert;

import io.barnabas.console.post.Courier;
import io.barnabas.console.post.Notice;
import io.barnabas.console.post.Outbox;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns findings into alerts, and logs, posts and persists the alerts. Thread-safe. */
final class Alerting implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Watch.class);

  final Alerts alerts;
  final GroupCheck groupCheck;
  final Outbox outbox;
  final Courier courier;
  final AlertTopics topics = new AlertTopics();
  private final AlertFile file;
  private final String label;

  /**
   * Resumes from the state saved in the file.
   *
   * @param label the prefix of each message
   */
  Alerting(Path file, String label) {
    this.file = new AlertFile(file);
    this.label = label;
    AlertFile.Content kept = this.file.read();
    alerts = new Alerts(kept.firing(), kept.silences());
    groupCheck =
        new GroupCheck(
            kept.thresholds(), kept.firing().stream().map(Alerts.Active::finding).toList());
    outbox = new Outbox(kept.outbox());
    courier = new Courier(outbox, label, this::saveSoon);
  }

  /**
   * As {@link #report}, for findings about groups.
   *
   * @param topicsOf the topics that contribute to a finding
   */
  void reportOfGroups(
      List<Finding> found, Predicate<Finding> wasChecked, Function<Finding, Set<String>> topicsOf) {
    found.forEach(it -> topics.add(it, topicsOf.apply(it), System.currentTimeMillis()));
    report(found, wasChecked);
  }

  /** See {@link Alerts#add}. */
  void report(List<Finding> found, Predicate<Finding> wasChecked) {
    List<Notice> news;
    synchronized (this) {
      news = alerts.add(found, wasChecked, groupCheck::explainEnd, System.currentTimeMillis());
      outbox.add(news);
    }
    courier.wake();
    if (!news.isEmpty()) {
      saveSoon();
    }
    for (Notice notice : news) {
      if (notice.isResolved()) {
        log.info("Alert {}: {}{}", notice.kind(), label, notice.text());
      } else {
        log.warn("Alert {}: {}{}", notice.kind(), label, notice.text());
      }
    }
  }

  /**
   * Takes one snapshot of the alerts and their pending notices. If they were saved separately, a
   * crash could lose a notice.
   */
  private synchronized AlertFile.Content content() {
    return new AlertFile.Content(
        alerts.firing(), alerts.silences(), groupCheck.thresholds(), outbox.saved());
  }

  void saveSoon() {
    file.writeSoon(this::content);
  }

  void save() throws IOException {
    file.write(this::content);
  }

  @Override
  public void close() {
    courier.close();
    file.close(this::content);
  }
}
