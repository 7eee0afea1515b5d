package io.barnabas.cli.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.JsonFile;
import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the offsets of partitions from a JSON file in Kafka's format. */
final class OffsetFile {
  private static final String EXAMPLE =
      "{\"partitions\": [{\"topic\": \"orders\", \"partition\": 0, \"offset\": 1000}],"
          + " \"version\": 1}";

  private OffsetFile() {}

  /**
   * The offset of each partition.
   *
   * @throws ClientException if the file can't be read, is not in the format, or names a partition
   *     twice
   */
  static SortedMap<TopicPartition, Long> read(Path file) {
    JsonFile json = new JsonFile(file, EXAMPLE);
    SortedMap<TopicPartition, Long> offsets = new TreeMap<>();
    for (JsonNode entry : json.array("partitions")) {
      TopicPartition partition = json.partition(entry);
      if (offsets.put(partition, json.number(entry, "offset", -1)) != null) {
        throw new ClientException(
            "Offset json file contains duplicate topic partitions: " + partition);
      }
    }
    return offsets;
  }
}
