package io.barnabas.cli.mirrors;

import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.mirror.LinkStatus;
import io.barnabas.client.mirror.TopicStatus;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorQuestion;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The topics that a command applies to, as names and patterns.
 *
 * @param included empty for all topics
 */
record TopicChoice(List<String> included, List<String> excluded) {
  boolean isAll() {
    return included.isEmpty() && excluded.isEmpty();
  }

  NameFilter filter() {
    return filter(included.isEmpty() ? List.of(".*") : included, excluded);
  }

  private static NameFilter filter(List<String> included, List<String> excluded) {
    try {
      return new NameFilter(included, excluded);
    } catch (RefusedException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  /** Returns a filter that also matches the schemas topic, unless that topic is excluded. */
  NameFilter withSchemas() {
    return included.isEmpty()
        ? filter()
        : filter(Stream.concat(included.stream(), Stream.of(SchemasTopic.NAME)).toList(), excluded);
  }

  /**
   * Returns the topics to promote. Unless it is named or excluded, the schemas topic goes with the
   * link's last topics, because each topic that stays may get records with new schemas.
   */
  Predicate<String> toPromote(LinkStatus link, Action action) {
    NameFilter chosen = filter();
    List<TopicStatus> others =
        link.topics().stream().filter(it -> !it.name().equals(SchemasTopic.NAME)).toList();
    if (included.contains(SchemasTopic.NAME)
        || excludes(SchemasTopic.NAME)
        || link.names(TopicStatus::isPromoted).contains(SchemasTopic.NAME)
        || others.stream().noneMatch(it -> chosen.test(it.name()))) {
      return chosen;
    }
    boolean areLast = others.stream().noneMatch(it -> !chosen.test(it.name()) && stays(it, action));
    return it -> it.equals(SchemasTopic.NAME) ? areLast : chosen.test(it);
  }

  /** Whether a topic that was not chosen remains a mirror. Pending cutovers finish together. */
  private boolean stays(TopicStatus topic, Action action) {
    return switch (topic.state()) {
      case MIRRORING, PAUSED -> true;
      case DRAINING -> action == Action.FAILOVER || excludes(topic.name());
      case STOPPING, SEALING, PROMOTED -> false;
    };
  }

  boolean excludes(String topic) {
    return filter(excluded, List.of()).test(topic);
  }

  MirrorQuestion.Compare comparison(boolean waits) {
    return new MirrorQuestion.Compare(
        included.isEmpty() ? List.of(".*") : included, excluded, waits);
  }

  /**
   * Restricts the status to the chosen topics. An exclusion may also name a source topic that is
   * not mirrored.
   */
  LinkStatus of(LinkStatus link) {
    List<Difference> missing = link.differences();
    try {
      among(
          link.names(_ -> true),
          missing.stream().map(Difference::topic).toList(),
          "link " + link.link().name());
    } catch (ClientException e) {
      NameFilter meant = filter();
      throw missing.stream()
          .filter(it -> meant.test(it.topic()))
          .findFirst()
          .map(it -> new ClientException(e.getMessage() + "; " + MirrorText.plain(it.text())))
          .orElse(e);
    }
    return link.only(filter());
  }

  /**
   * Returns the chosen topics, at least one. Every entry must match a topic, because a mistyped
   * exclusion would promote that topic irreversibly.
   */
  List<String> among(List<String> topics, List<String> others, String owner) {
    requireMatches(included, topics, owner);
    requireMatches(excluded, Stream.concat(topics.stream(), others.stream()).toList(), owner);
    List<String> chosen = topics.stream().filter(filter()).toList();
    if (chosen.isEmpty()) {
      throw new ClientException(
          owner + " has no topics" + (isAll() ? "" : " that are not excluded"));
    }
    return chosen;
  }

  private static void requireMatches(List<String> entries, List<String> topics, String owner) {
    for (String entry : entries) {
      if (topics.stream().noneMatch(filter(List.of(entry), List.of()))) {
        throw new ClientException("'%s' matches no topic of %s".formatted(entry, owner));
      }
    }
  }
}
