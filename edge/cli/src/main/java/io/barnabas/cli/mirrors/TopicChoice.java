package io.barnabas.cli.mirrors;

import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.mirror.LinkStatus;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The topics that a command is about, by names and patterns.
 *
 * @param included none for all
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

  LinkStatus of(LinkStatus link) {
    return link.only(
        Set.copyOf(among(link.names(_ -> true), "link " + link.link().name()))::contains);
  }

  /** Never empty. Each entry must match: a mistyped exclusion would promote its topic for good. */
  List<String> among(List<String> topics, String owner) {
    for (String entry : Stream.concat(included.stream(), excluded.stream()).toList()) {
      if (topics.stream().noneMatch(filter(List.of(entry), List.of()))) {
        throw new ClientException("'%s' matches no topic of %s".formatted(entry, owner));
      }
    }
    List<String> chosen = topics.stream().filter(filter()).toList();
    if (chosen.isEmpty()) {
      throw new ClientException(
          owner + " has no topics" + (isAll() ? "" : " that are not excluded"));
    }
    return chosen;
  }
}
