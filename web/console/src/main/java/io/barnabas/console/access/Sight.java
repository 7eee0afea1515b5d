package io.barnabas.console.access;

import static io.barnabas.config.acl.Operation.DESCRIBE;
import static io.barnabas.config.acl.Operation.DESCRIBE_CONFIGS;
import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.alert.Alert;
import io.barnabas.console.alert.AlertView;
import io.barnabas.console.alert.Watch;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.TopicState;
import io.barnabas.console.post.Notice;
import io.barnabas.console.topic.TopicPage;
import io.barnabas.console.web.Request;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.status.Permit;
import io.barnabas.observability.status.ShareFigures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Leaves out of what was read for all visitors what one of them may not see. */
public record Sight(Permit permit) {
  private static final Pattern TOPIC_LABEL = Pattern.compile("[{,]topic=\"([\\w.-]+)\"");

  public static Sight of(Request request) {
    return new Sight(request.permit());
  }

  public ClusterState cluster(ClusterState all) {
    if (all.topics().keySet().stream().allMatch(this::seesTopic)) {
      return all;
    }
    SortedMap<String, TopicState> topics = new TreeMap<>(all.topics());
    topics.keySet().removeIf(topic -> !permit.allows(DESCRIBE, TOPIC, topic));
    return new ClusterState(
        all.clusterId(), all.controllerId(), all.brokers(), topics, all.logDirs());
  }

  public List<GroupLag> groups(List<GroupLag> all) {
    if (permit.equals(Permit.EVERYTHING)) {
      return all;
    }
    // Many offsets are in the same topic, and each evaluation of ACLs has its cost.
    Map<String, Boolean> topics = new HashMap<>();
    return all.stream()
        .filter(group -> permit.allows(DESCRIBE, GROUP, group.id()))
        .map(group -> group.inTopics(it -> topics.computeIfAbsent(it, this::seesTopic)))
        .toList();
  }

  public ShareFigures shares(ShareFigures all) {
    return all.only(it -> seesTopic(it.topic()) && permit.allows(DESCRIBE, GROUP, it.group()));
  }

  public TopicPage topic(TopicPage all) {
    return permit.allows(DESCRIBE_CONFIGS, TOPIC, all.topic().name())
        ? all
        : new TopicPage(all.topic(), all.partitions(), List.of());
  }

  /** The address of a webhook is its password. */
  public Watch.State alerts(Watch.State all) {
    boolean seesAll = permit.isOfAdministrator();
    return new Watch.State(
        alerts(all.alerts()),
        seesAll ? all.channels() : List.of(),
        seesAll ? all.deliveries() : List.of(),
        seesAll ? all.silences() : List.of(),
        seesAll ? all.thresholds() : List.of(),
        all.recent().stream()
            .filter(it -> seesAlert(it.kind(), it.about()))
            .map(this::notice)
            .toList(),
        all.isCurrent());
  }

  public List<Alert> alerts(List<Alert> all) {
    return all.stream().filter(it -> seesAlert(it.kind(), it.about())).map(this::alert).toList();
  }

  private Alert alert(Alert it) {
    return new Alert(
        it.name(),
        it.kind(),
        it.about(),
        text(it.text()),
        it.sinceMs(),
        it.isSilent(),
        text(it.chineseText()),
        it.isCritical());
  }

  private Notice notice(Notice it) {
    return new Notice(
        it.name(),
        it.kind(),
        it.about(),
        it.isResolved(),
        it.atMs(),
        text(it.text()),
        text(it.chineseText()),
        it.isSilent());
  }

  private String text(String ofAlert) {
    return Alert.withTransactionIf(this::seesTransaction, ofAlert);
  }

  public boolean seesTransaction(String transactionalId) {
    return permit.allows(DESCRIBE, ResourceType.TRANSACTIONAL_ID, transactionalId);
  }

  private boolean seesAlert(String kind, String about) {
    if (kind.startsWith("MIRROR_")) {
      // A cause may name any topic, group or user.
      return permit.isOfAdministrator();
    }
    if (kind.equals("REMOTE_STORAGE") || kind.equals("SCHEDULE_BLOCKED")) {
      return about.isEmpty() || seesTopic(about);
    }
    return !AlertView.isOfGroup(kind) || permit.allows(DESCRIBE, GROUP, about);
  }

  public boolean seesTopic(String topic) {
    return permit.allows(DESCRIBE, TOPIC, topic);
  }

  /** Prometheus's page without the samples of hidden topics. The broker's totals stay whole. */
  @SuppressWarnings("ReferenceEquality")
  public String metrics(String page) {
    if (permit == Permit.EVERYTHING) {
      return page;
    }
    return page.lines()
        .filter(
            line ->
                TOPIC_LABEL.matcher(line).results().allMatch(label -> seesTopic(label.group(1))))
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
