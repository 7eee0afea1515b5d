package io.barnabas.observability.status;

import io.barnabas.client.Cluster;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A broker's remote storage status. Kafka's protocol has no field for it, so it is a tagged field
 * of the DescribeLogDirs response, sent only if the request has the same tag.
 *
 * @param troubles the errors of a few topics, by topic name; the empty name means the whole bucket
 * @param sizeBytes the remote sizes of the requested tiered partitions, keyed like {@code orders-0}
 */
public record RemoteStatus(Map<String, String> troubles, Map<String, Long> sizeBytes) {
  public static final int TAG = 10_000;

  /** Returns empty if the broker has no bucket or runs Apache Kafka. */
  public static Optional<RemoteStatus> ask(
      Cluster cluster, int broker, List<DescribeLogDirsRequest.DescribableLogDirTopic> topics) {
    var request =
        new DescribeLogDirsRequest()
            .topics(topics)
            .unknownTaggedFields(List.of(TaggedFields.empty(TAG)));
    return cluster
        .ask(broker, request, DescribeLogDirsResponse.class)
        .unknownTaggedFields()
        .stream()
        .filter(it -> it.tag() == TAG)
        .findFirst()
        .map(RemoteStatus::decode);
  }

  /**
   * Encodes each entry as a line {@code kind name value}, so that readers can skip unknown kinds.
   */
  public RawTaggedField encode() {
    StringBuilder lines = new StringBuilder();
    troubles.forEach(
        (topic, cause) ->
            lines.append("trouble " + topic + " " + cause.replaceAll("\\p{Cc}", " ") + "\n"));
    sizeBytes.forEach((partition, size) -> lines.append("size " + partition + " " + size + "\n"));
    return TaggedFields.ofText(TAG, lines.toString());
  }

  public static RemoteStatus decode(RawTaggedField field) {
    RemoteStatus status = new RemoteStatus(new TreeMap<>(), new TreeMap<>());
    for (String line :
        StandardCharsets.UTF_8.decode(field.bytes().duplicate()).toString().lines().toList()) {
      String[] words = line.split(" ", 3);
      if (words.length == 3 && words[0].equals("trouble")) {
        status.troubles.put(words[1], words[2]);
      } else if (words.length == 3 && words[0].equals("size") && words[2].matches("\\d{1,18}")) {
        status.sizeBytes.put(words[1], Long.valueOf(words[2]));
      }
    }
    return status;
  }
}
