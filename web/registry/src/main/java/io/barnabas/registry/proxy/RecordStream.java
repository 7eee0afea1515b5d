package io.barnabas.registry.proxy;

import io.barnabas.client.ClientException;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.http.EventWriter;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.MemoryPool;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;

/**
 * Streams a topic's records as they arrive. It polls the end offsets and fetches only existing
 * records, because a long-poll fetch would hold a connection and memory for each idle stream.
 */
final class RecordStream {
  /**
   * Leaves room for the record that crosses this limit, so a page usually stays within {@link
   * PageReader#SMALL_BYTES}.
   */
  private static final int PAGE_BYTES = PageReader.SMALL_BYTES * 3 / 4;

  private final StreamRoute route;
  private final Request request;
  private final ReadOptions options;
  private final StreamPosition position;
  private final EventWriter events;
  private final RetrySleeper pauses = new RetrySleeper();
  private Set<Integer> unavailable = Set.of();
  private boolean isBehind;

  RecordStream(
      StreamRoute route,
      Request request,
      ReadOptions options,
      StreamPosition position,
      EventWriter events) {
    this.route = route;
    this.request = request;
    this.options = options;
    this.position = position;
    this.events = events;
  }

  void run() throws IOException {
    events.send("start", position.id(), Map.of("topic", request.path("topic")));
    try {
      while (true) {
        if (round()) {
          pauses.reset();
        } else {
          events.heartbeatIfDue();
          pauses.pause();
        }
      }
    } catch (HttpError e) {
      events.send("end", position.id(), Response.bodyOf(e));
    } catch (ClientException e) {
      events.send("end", position.id(), Response.bodyOf(HttpProxy.errorOf(e)));
    }
  }

  /**
   * Sends one page from each partition that has new records. Returns false if no partition had any.
   */
  private boolean round() throws IOException {
    authorize();
    TopicView topic = route.topics().existing(request.path("topic"));
    if (!topic.id().toString().equals(position.topicId())) {
      throw new HttpError(40401, "The topic was deleted and recreated");
    }
    List<Integer> partitions = StreamRoute.partitions(request, topic);
    List<Integer> added =
        partitions.stream().filter(it -> !position.offsets().containsKey(it)).toList();
    position.offsets().putAll(route.leaders().offsets(topic, added, OffsetSpec.EARLIEST, false));
    Map<Integer, Long> ends =
        route.leaders().offsets(topic, partitions, OffsetSpec.LATEST, options.readCommitted());
    Set<Integer> failed = new TreeSet<>();
    boolean hasAdvanced = false;
    for (int partition : partitions) {
      Long offset = position.offsets().get(partition);
      Long end = ends.get(partition);
      if (offset == null || end == null) {
        failed.add(partition);
      } else if (!offset.equals(end)) {
        // Fetch even if the offset is past the end: only a fetch can distinguish a lagging leader
        // from a truncated log.
        hasAdvanced |= sendPage(topic, partition, offset, failed);
      }
    }
    report(failed);
    return hasAdvanced;
  }

  private void authorize() {
    request.caller().requireCurrent();
    ProxyTopics.authorize(request.caller(), Operation.READ, request.path("topic"));
  }

  private boolean sendPage(TopicView topic, int partition, long offset, Set<Integer> failed)
      throws IOException {
    awaitQuota();
    PageReader.Held held;
    try {
      PageReader.Range range =
          new PageReader.Range(topic, partition, offset, Integer.MAX_VALUE, PAGE_BYTES);
      held =
          isBehind
              ? route.pages().readAhead(request.caller(), options, range)
              : route.pages().read(request.caller(), options, range);
    } catch (ClientException e) {
      if (!e.isRetriable()) {
        throw e;
      }
      failed.add(partition);
      return false;
    }
    Page page = held.page();
    isBehind = page.bytes() >= PAGE_BYTES;
    try (MemoryPool.Lease _ = held.lease()) {
      // Authorize after the fetch, so that records written after access was revoked are never sent.
      authorize();
      route.quotas().charge(request.caller(), QuotaKey.FETCHED_BYTES, page.fetchedBytes());
      LongFunction<String> ids = position.idsAlong(partition);
      for (Page.Line line : page.lines()) {
        events.add("", ids.apply(line.offset() + 1), line.json());
      }
      events.flush();
    }
    position.offsets().put(partition, page.nextOffset());
    return page.nextOffset() > offset;
  }

  private void awaitQuota() throws IOException {
    while (route.quotas().charge(request.caller(), QuotaKey.FETCHED_BYTES, 0) > 0) {
      authorize();
      events.heartbeatIfDue();
      pauses.pause();
    }
  }

  private void report(Set<Integer> failed) throws IOException {
    if (!failed.equals(unavailable)) {
      unavailable = failed;
      events.send("unavailable", position.id(), Map.of("partitions", failed));
    }
  }
}
