package io.barnabas.zookeeper.layout;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.metadata.MetadataStoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Reads the JSON of a znode. What is not as Kafka writes it throws a {@link MetadataStoreException}
 * that names the znode.
 */
public record Json(String path, JsonNode node) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** A znode without data has no fields. */
  public static Json parse(String path, String text) {
    try {
      return new Json(path, MAPPER.readTree(text));
    } catch (JsonProcessingException e) {
      throw malformed(path, "it is not valid JSON");
    }
  }

  /** The beginning of what is to be written. */
  public static ObjectNode ofVersion(int version) {
    return MAPPER.createObjectNode().put("version", version);
  }

  static MetadataStoreException malformed(String path, String why) {
    return new MetadataStoreException(
        "The znode %s can't be read, for %s: correct it with bin/zookeeper-shell.sh"
            .formatted(path, why));
  }

  public boolean has(String name) {
    return node.hasNonNull(name);
  }

  /** A field that is left out has no fields or elements itself. */
  public Json at(String name) {
    return new Json(path, node.path(name));
  }

  /** A field that has to be there. */
  public String text(String name) {
    if (!has(name)) {
      throw malformed(path, "it has no \"" + name + "\"");
    }
    return node.get(name).asText();
  }

  /** Converts a field's text; the reader may throw {@link IllegalArgumentException}. */
  public <T> T value(String name, Function<String, T> reader) {
    try {
      return reader.apply(text(name));
    } catch (IllegalArgumentException e) {
      throw malformed(path, "\"" + name + "\" has a bad value");
    }
  }

  public int number(String name) {
    return value(name, Integer::valueOf);
  }

  /** The numbers in an array; none where it is left out. */
  public List<Integer> numbers(String name) {
    List<Json> elements = at(name).elements();
    if (!elements.stream().allMatch(it -> it.node.isInt())) {
      throw malformed(path, "\"" + name + "\" is not a list of numbers");
    }
    return elements.stream().map(it -> it.node.intValue()).toList();
  }

  public List<Json> elements() {
    List<Json> elements = new ArrayList<>();
    node.forEach(element -> elements.add(new Json(path, element)));
    return elements;
  }

  /** The names of the fields that have a value. */
  public List<String> names() {
    return node.properties().stream().map(Map.Entry::getKey).filter(this::has).toList();
  }
}
