package io.barnabas.log.directory;

import io.barnabas.log.CheckpointFormat;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.TopicPartition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Kafka's file of one offset for each partition of a log directory. */
public final class OffsetCheckpoint {
  private OffsetCheckpoint() {}

  static Map<TopicPartition, Long> sorted(Map<TopicPartition, Long> offsets) {
    Map<TopicPartition, Long> sorted =
        new TreeMap<>(
            Comparator.comparing(TopicPartition::topic)
                .thenComparingInt(TopicPartition::partition));
    sorted.putAll(offsets);
    return sorted;
  }

  static ByteBuffer encode(Map<TopicPartition, Long> offsets) {
    StringBuilder text = CheckpointFormat.header(offsets.size());
    offsets.forEach(
        (name, offset) -> {
          text.append(name.topic()).append(' ').append(name.partition());
          text.append(' ').append(offset.longValue()).append('\n');
        });
    return ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.UTF_8));
  }

  public static Map<TopicPartition, Long> decode(Path file, ByteBuffer content)
      throws MalformedFileException {
    Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
    for (String[] fields : CheckpointFormat.decode(file, content, 3)) {
      int partition = (int) CheckpointFormat.number(file, fields[1], 0);
      offsets.put(
          new TopicPartition(fields[0], partition), CheckpointFormat.number(file, fields[2], 0));
    }
    return offsets;
  }
}
