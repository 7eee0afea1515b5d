package io.barnabas.console.alert;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.console.group.LagTrend;
import io.barnabas.console.post.Notice;
import io.barnabas.observability.status.Permit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The alerts without what they would reveal to one user about hidden topics. The numbers in an
 * alert about a group cover all of the group's topics. For one request.
 */
public final class AlertView {
  private static final Set<String> OF_GROUPS =
      Set.of(Kind.GROUP_BEHIND.name(), Kind.DEAD_LETTERS.name(), Kind.DEAD_LETTERS_BLOCKED.name());

  private final Alerting alerting;
  private final Permit permit;
  private final Map<String, Boolean> isSeen = new HashMap<>();

  AlertView(Alerting alerting, Permit permit) {
    this.alerting = alerting;
    this.permit = permit;
  }

  /** Whether alerts of this kind are about a group. */
  public static boolean isOfGroup(String kind) {
    return OF_GROUPS.contains(kind);
  }

  /** The alerts, and what was found too recently to fire. */
  public List<Alert> problems() {
    return alerting.alerts.shown(true, this::visiblePart, System.currentTimeMillis());
  }

  List<Alert> alerts() {
    return alerting.alerts.shown(false, this::visiblePart, System.currentTimeMillis());
  }

  List<Notice> notices() {
    return alerting.outbox.notices().stream()
        .filter(it -> seesAllOf(it.kind(), it.name(), it.atMs()))
        .toList();
  }

  public LagTrend trendOf(String group) {
    return alerting.groupCheck.trendOf(group, this::sees);
  }

  private Optional<Finding> visiblePart(Finding finding) {
    if (seesAllOf(finding.kind().name(), finding.name(), Long.MAX_VALUE)) {
      return Optional.of(finding);
    }
    return finding.kind() == Kind.GROUP_BEHIND
        ? alerting.groupCheck.inTopics(finding, this::sees)
        : Optional.empty();
  }

  /** The topics are unknown for texts from before a restart, which only administrators see. */
  private boolean seesAllOf(String kind, String alert, long atMs) {
    return !isOfGroup(kind)
        || alerting
            .topics
            .of(alert, atMs)
            .map(topics -> topics.stream().allMatch(this::sees))
            .orElseGet(permit::isOfAdministrator);
  }

  private boolean sees(String topic) {
    return isSeen.computeIfAbsent(
        topic, _ -> permit.allows(Operation.DESCRIBE, ResourceType.TOPIC, topic));
  }
}
