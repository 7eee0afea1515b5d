package io.barnabas.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordHeader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the headers of scheduled messages. Validates them before sending, because the broker would
 * reject the whole batch, including other threads' messages.
 */
final class Scheduling {
  private static final byte TOPIC_RESOURCE = 2;
  private final Cluster cluster;
  private final Set<String> checkedTopics = ConcurrentHashMap.newKeySet();

  Scheduling(Cluster cluster) {
    this.cluster = cluster;
  }

  List<RecordHeader> after(String topic, Duration delay, @Nullable String id) {
    requireWithinLimit(delay);
    return headers(topic, ScheduleHeaders.DELAY, delay.toString(), id);
  }

  List<RecordHeader> at(String topic, Instant time, @Nullable String id) {
    requireWithinLimit(Duration.between(Instant.now(), time));
    return headers(topic, ScheduleHeaders.AT, time.toString(), id);
  }

  List<RecordHeader> cancel(String topic, String id) {
    return headers(topic, ScheduleHeaders.CANCEL, id, null);
  }

  private static void requireWithinLimit(Duration delay) {
    if (delay.compareTo(ScheduleHeaders.MAX_DELAY) > 0) {
      throw new ClientException(
          "a message can be scheduled at most "
              + ScheduleHeaders.MAX_DELAY.toDays()
              + " days ahead");
    }
  }

  private List<RecordHeader> headers(String topic, String name, String value, @Nullable String id) {
    if (value.isEmpty() || "".equals(id)) {
      throw new ClientException("the id of a scheduled message must not be empty");
    }
    if (!checkedTopics.contains(topic)) {
      requireScheduleTopic(topic);
      checkedTopics.add(topic);
    }
    RecordHeader first = new RecordHeader(name, UTF_8.encode(value));
    return id == null
        ? List.of(first)
        : List.of(first, new RecordHeader(ScheduleHeaders.ID, UTF_8.encode(id)));
  }

  /**
   * Rejects an ordinary topic, whose consumers would see the message immediately. The check is
   * skipped if the user lacks the DescribeConfigs permission.
   */
  private void requireScheduleTopic(String topic) {
    var request =
        new DescribeConfigsRequest()
            .resources(
                List.of(
                    new DescribeConfigsRequest.DescribeConfigsResource()
                        .resourceType(TOPIC_RESOURCE)
                        .resourceName(topic)
                        .configurationKeys(List.of("schedule.target"))));
    var result = cluster.askAny(request, DescribeConfigsResponse.class).results().getFirst();
    if (result.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
      return;
    }
    ServerErrorException.check(
        result.errorCode(),
        "the schedule topic " + topic + " can't be described. Check that it exists");
    if (result.configs().stream().allMatch(it -> Objects.toString(it.value(), "").isBlank())) {
      throw new ClientException(
          topic
              + " is not a schedule topic. Create one with the config schedule.target, and name that one here");
    }
  }
}
