package io.barnabas.broker.request;

import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.ConsumerGroupDescribeRequest;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeTransactionsRequest;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListTransactionsRequest;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.ShareGroupDescribeRequest;
import io.barnabas.protocol.message.StreamsGroupDescribeRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Identifies small requests that gather a large response from other shards. Without duplicate
 * entries, one such response is bounded by the size of the state that it describes; many concurrent
 * responses are not.
 */
final class Listings {
  private Listings() {}

  static boolean isOne(Message request) {
    return switch (request) {
      case ListGroupsRequest _,
          ListTransactionsRequest _,
          DescribeGroupsRequest _,
          ConsumerGroupDescribeRequest _,
          ShareGroupDescribeRequest _,
          StreamsGroupDescribeRequest _,
          DescribeShareGroupOffsetsRequest _,
          DescribeTransactionsRequest _,
          DescribeProducersRequest _,
          DescribeLogDirsRequest _ ->
          true;
      case OffsetFetchRequest fetch ->
          fetch.topics() == null || fetch.groups().stream().anyMatch(it -> it.topics() == null);
      default -> false;
    };
  }

  static void dropRepeats(Message request) {
    switch (request) {
      case DescribeGroupsRequest it -> it.groups(once(it.groups(), id -> id));
      case ConsumerGroupDescribeRequest it -> it.groupIds(once(it.groupIds(), id -> id));
      case ShareGroupDescribeRequest it -> it.groupIds(once(it.groupIds(), id -> id));
      case StreamsGroupDescribeRequest it -> it.groupIds(once(it.groupIds(), id -> id));
      case DescribeTransactionsRequest it ->
          it.transactionalIds(once(it.transactionalIds(), id -> id));
      case OffsetFetchRequest it ->
          it.groups(once(it.groups(), group -> group.topics() == null ? group.groupId() : null));
      case DescribeShareGroupOffsetsRequest it ->
          it.groups(once(it.groups(), group -> group.topics() == null ? group.groupId() : null));
      default -> {}
    }
  }

  /** Removes entries with a duplicate name. Entries with a null name are all kept. */
  private static <T> List<T> once(List<T> entries, Function<T, @Nullable String> nameOf) {
    Set<String> seen = new HashSet<>();
    return entries.stream()
        .filter(
            entry -> {
              String name = nameOf.apply(entry);
              return name == null || seen.add(name);
            })
        .toList();
  }
}
