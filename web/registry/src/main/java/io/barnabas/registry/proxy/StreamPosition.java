package io.barnabas.registry.proxy;

import io.barnabas.registry.http.HttpError;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
        .map(it -> it.getKey() + ":" + it.getValue())
        .collect(Collectors.joining(",", topicId + "/", ""));
  }
}
