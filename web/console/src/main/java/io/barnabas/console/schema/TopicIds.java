package io.barnabas.console.schema;

import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ids of the topics for which a schema file or formats were chosen. They have their own file,
 * because an earlier release refuses unknown fields in the other two. Not thread-safe.
 */
final class TopicIds {
  private static final Logger log = LoggerFactory.getLogger(TopicIds.class);

  private final Path file;
  private final Map<String, String> ids = new TreeMap<>();

  record Kept(Map<String, String> topics) {}

  TopicIds(Path file) {
    this.file = file;
    try {
      if (Files.exists(file)) {
        ids.putAll(Json.read(Files.readAllBytes(file), Kept.class).topics());
      }
    } catch (IOException | BadRequestException e) {
      log.warn("{} can't be read, and is written anew: {}", file, e.getMessage());
    }
  }

  boolean isOther(String topic, String id) {
    return !ids.getOrDefault(topic, id).equals(id);
  }

  /** Records a topic's id, and drops those of the other topics that are no longer in use. */
  void put(String topic, String id, Predicate<String> isInUse) throws IOException {
    if (!id.equals(ids.get(topic))) {
      ids.keySet().removeIf(isInUse.negate());
      ids.put(topic, id);
      Schemas.replace(file, new Kept(ids));
    }
  }
}
