package io.barnabas.console.operations;

import io.barnabas.client.Cluster;
import io.barnabas.client.mirror.LinkStatus;
import io.barnabas.client.mirror.MirrorAdmin;
import io.barnabas.client.mirror.MirrorPace;
import io.barnabas.client.mirror.TopicStatus;
import io.barnabas.console.access.Sight;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The page of links and their mirror topics. */
public final class MirrorsRoute implements Routes.Handler {
  static final int MAX_TOPICS = 200;
  private static final int MAX_LINES = 50;
  private static final int KEPT_MS = 2_000;
  private static final Comparator<TopicStatus> WORST_FIRST =
      Comparator.comparing((TopicStatus it) -> !it.hasFailed())
          .thenComparing(it -> it.lag() >= 0)
          .thenComparing(TopicStatus::isPromoted)
          .thenComparing(TopicStatus::name);

  private final Map<String, MirrorPace> paces = new HashMap<>();
  private final Recent<List<Reading>> readings;

  private record Reading(LinkStatus status, MirrorPace.Estimate pace) {}

  /** The first few items of a list, and the list's full size. */
  record Some<T>(int count, List<T> shown) {
    static <T> Some<T> of(List<T> all, int most) {
      return new Some<>(all.size(), all.stream().limit(most).toList());
    }
  }

  record Link(
      String name,
      String source,
      MirrorPace.Estimate pace,
      Some<Topic> topics,
      Some<String> problems,
      Some<String> waitsFor,
      Some<String> notCopied) {}

  record Topic(String name, String state, int partitions, int percent, long lag, long lagMs) {}

  public MirrorsRoute(Clients clients) {
    readings = new Recent<>(KEPT_MS, () -> clients.ask(this::read));
  }

  private List<Reading> read(Cluster cluster) {
    List<LinkStatus> links = new MirrorAdmin(cluster).statusOfAll();
    long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    paces.keySet().retainAll(links.stream().map(it -> it.link().name()).toList());
    return links.stream()
        .map(
            it ->
                new Reading(
                    it,
                    paces.computeIfAbsent(it.link().name(), _ -> new MirrorPace()).add(it, nowMs)))
        .toList();
  }

  @Override
  public Answer answer(Request request) {
    Paging paging = new Paging(request);
    return Answer.json(
        readings.get().stream()
            .map(
                it ->
                    shown(
                        it.status(),
                        it.pace(),
                        Sight.of(request),
                        paging.isWanted()
                            ? topics -> onPage(topics, paging)
                            : topics -> Some.of(topics, MAX_TOPICS)))
            .toList());
  }

  private static Some<Topic> onPage(List<Topic> topics, Paging paging) {
    Paging.Page<Topic> page = paging.page(topics.stream(), Topic::name, Map.of());
    return new Some<>(page.total(), page.rows());
  }

  static Link shown(
      LinkStatus all,
      MirrorPace.Estimate pace,
      Sight sight,
      Function<List<Topic>, Some<Topic>> cut) {
    LinkStatus seen = all.only(sight::seesTopic);
    // Only administrators see these lines, which may name any topic, group or user.
    int lines = sight.permit().isOfAdministrator() ? MAX_LINES : 0;
    return new Link(
        seen.link().name(),
        seen.source(),
        pace,
        cut.apply(seen.topics().stream().sorted(WORST_FIRST).map(MirrorsRoute::row).toList()),
        Some.of(seen.problems(), lines),
        Some.of(seen.waitsFor(), lines),
        Some.of(seen.notCopied(), lines));
  }

  private static Topic row(TopicStatus it) {
    return new Topic(
        it.name(),
        it.hasFailed() ? "FAILED" : it.state().name(),
        it.stored().partitions().size(),
        it.isPromoted() ? -1 : it.copiedPercent(),
        it.isPromoted() ? -1 : it.lag(),
        it.lagMs());
  }
}
