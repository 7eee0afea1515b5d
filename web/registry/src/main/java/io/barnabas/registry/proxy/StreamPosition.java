package io.barnabas.registry.proxy;

import static java.util.stream.Collectors.joining;

import io.barnabas.registry.http.HttpError;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * The position at which a stream resumes. It is sent as the event id: {@code TOPIC_ID/0:17,1:4}.
 *
 * @param topicId distinguishes the topic from an earlier one with the same name
 * @param offsets each partition's next offset, which the stream updates in place
 */
record StreamPosition(String topicId, SortedMap<Integer, Long> offsets) {
  static StreamPosition parse(String id) {
    String[] parts = id.strip().split("/", -1);
    SortedMap<Integer, Long> offsets = new TreeMap<>();
    for (String pair : parts[parts.length - 1].split(",", -1)) {
      if (parts.length != 2 || !pair.matches("\\d{1,9}:\\d{1,18}")) {
        throw new HttpError(400, "Last-Event-ID is not the id of an event of this server");
      }
      int colon = pair.indexOf(':');
      offsets.put(
          Integer.parseInt(pair.substring(0, colon)), Long.parseLong(pair.substring(colon + 1)));
    }
    return new StreamPosition(parts[0], offsets);
  }

  String id() {
    return offsets.entrySet().stream()
        .map(StreamPosition::pair)
        .collect(joining(",", topicId + "/", ""));
  }

  /** Gives the id for each next offset of one partition, without formatting the others again. */
  LongFunction<String> idsAlong(int partition) {
    String before =
        offsets.headMap(partition).entrySet().stream()
            .map(it -> pair(it) + ",")
            .collect(joining("", topicId + "/", partition + ":"));
    String after =
        offsets.tailMap(partition + 1).entrySet().stream()
            .map(it -> "," + pair(it))
            .collect(joining());
    return offset -> before + offset + after;
  }

  private static String pair(Map.Entry<Integer, Long> offset) {
    return offset.getKey() + ":" + offset.getValue();
  }
}
