package io.barnabas.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.GroupOffsets;
import io.barnabas.console.access.Sight;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.group.GroupRow;
import io.barnabas.console.group.LagTrend;
import io.barnabas.console.queue.ShareGroupReader;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.status.ShareRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports which groups read a topic, and which of them have consumed a given message. */
final class ConsumerRoutes {
  private static final int KEPT_MS = 2_000;

  /**
   * Each share group needs its own requests, which cost about as much as reading this many
   * partitions.
   */
  private static final int PARTITIONS_PER_GROUP = 100;

  private final Clients clients;
  private final GroupRoutes groups;
  private final Recent<List<GroupLag>> shareGroups;

  /**
   * @param problem why share groups are missing, or empty
   */
  record Page(@JsonUnwrapped Paging.Page<?> groups, String problem) {}

  /**
   * One group's position relative to a message.
   *
   * @param committed -1 for a share group, and for a group that has no offset in the partition
   * @param record null unless a share group reads the partition
   * @param failure why the position is unknown, or empty
   */
  record Position(
      String id,
      String protocol,
      long committed,
      boolean hasPassed,
      @Nullable ShareRecord record,
      String failure) {}

  ConsumerRoutes(Clients clients, GroupRoutes groups) {
    this.clients = clients;
    this.groups = groups;
    this.shareGroups =
        new Recent<>(
            KEPT_MS,
            all -> all.stream().mapToInt(it -> PARTITIONS_PER_GROUP + it.partitions().size()).sum(),
            () -> "",
            () -> clients.ask(it -> new ShareGroupReader(it).lags()));
  }

  void addTo(Routes routes) {
    routes.get("/api/topics/{topic}/consumers", request -> consumers(request, row -> row));
    routes.get(
        "/api/topics/{topic}/messages/{partition}/{offset}/consumers",
        request -> consumers(request, row -> position(row, request)));
  }

  private Answer consumers(Request request, Function<GroupRow, Object> shown) {
    List<GroupLag> all = new ArrayList<>(groups.all());
    String problem = "";
    try {
      all.addAll(shareGroups.get());
    } catch (ClientException e) {
      problem = String.valueOf(e.getMessage());
    }
    String topic = request.name("topic");
    List<GroupLag> reading =
        all.stream()
            .map(it -> it.inTopics(topic::equals))
            .filter(it -> !it.partitions().isEmpty())
            .toList();
    // Show no trend, because the group's trend may be caused by another topic.
    Stream<GroupRow> rows =
        Sight.of(request).groups(reading).stream().map(it -> GroupRow.of(it, LagTrend.STEADY));
    return Answer.json(new Page(GroupRow.page(new Paging(request), rows).map(shown), problem));
  }

  /** Fetches the current position, because the cached group list may be several seconds old. */
  private Position position(GroupRow group, Request request) {
    TopicPartition partition =
        new TopicPartition(
            request.name("topic"),
            Math.clamp(request.numberIn("partition"), -1, Integer.MAX_VALUE));
    long offset = request.numberIn("offset");
    try {
      if (group.protocol().equals("share")) {
        Optional<ShareRecord> record =
            clients.ask(it -> new ShareGroupReader(it).record(group.id(), partition, offset));
        return new Position(
            group.id(),
            group.protocol(),
            -1,
            record.filter(ShareRecord::isFinished).isPresent(),
            record.orElse(null),
            "");
      }
      CommittedOffset found =
          clients.ask(it -> new GroupOffsets(it).fetchAll(group.id())).get(partition);
      long committed = found == null ? -1 : found.offset();
      return new Position(group.id(), group.protocol(), committed, committed > offset, null, "");
    } catch (ClientException e) {
      return new Position(
          group.id(), group.protocol(), -1, false, null, String.valueOf(e.getMessage()));
    }
  }
}
