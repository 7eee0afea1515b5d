package io.barnabas.protocol.channel;

import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest;

/** Drops optional request fields that an older broker does not support, as Kafka's clients do. */
final class OlderVersions {
  private OlderVersions() {}

  /** Returns a copy instead of modifying the request, if a retry may send it to a newer broker. */
  static Message fit(Message request, short version) {
    return switch (request) {
      case OffsetFetchRequest it when it.requireStable() && version < 7 ->
          new OffsetFetchRequest().groupId(it.groupId()).topics(it.topics());
      case DeleteTopicsRequest it when version < 6 && !it.topicNames().isEmpty() ->
          new DeleteTopicsRequest().topicNames(it.topicNames()).timeoutMs(it.timeoutMs());
      case DescribeConfigsRequest it when version < 3 ->
          new DescribeConfigsRequest()
              .resources(it.resources())
              .includeSynonyms(it.includeSynonyms() && version >= 1);
      case FetchRequest it when version < 12 -> withoutLastEpochs(it);
      default -> request;
    };
  }

  /**
   * Modifies the request in place, because a Fetch request is rebuilt for each broker and attempt.
   */
  private static FetchRequest withoutLastEpochs(FetchRequest request) {
    request.topics().forEach(topic -> topic.partitions().forEach(it -> it.lastFetchedEpoch(-1)));
    return request;
  }
}
