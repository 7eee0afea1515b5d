package io.barnabas.registry.store;

import static io.barnabas.registry.store.SchemasPartition.TOPIC;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.registry.store.SchemasPartition.Route;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports what would change if this registry took over another registry's topic.
 *
 * @param heapBytes the minimum heap that a node needs to register further schemas
 * @param differences the differences of each subject or context; the empty name is the default
 *     context
 */
public record MigrationCheck(
    long subjects, long versions, long heapBytes, SortedMap<String, List<String>> differences) {
  private static final List<String> KNOWN_KEYS =
      List.of("SCHEMA", "CONFIG", "MODE", "CONTEXT", "DELETE_SUBJECT", "CLEAR_SUBJECT", "NOOP");

  /** Schema size limits are checked for a node with a 512 MB heap. */
  private static final StoreConfig NODE = new StoreConfig(false, 1, 512 << 20);

  /**
   * Reads the topic as a node would, without creating or changing it.
   *
   * @throws ClientException if the topic can't be read completely
   */
  public static MigrationCheck of(Cluster cluster) {
    Map<ObjectNode, String> ignored = new LinkedHashMap<>();
    LogReader reader;
    try {
      reader =
          read(cluster, (key, isTombstone, problem) -> note(ignored, key, isTombstone, problem));
    } catch (RegistryException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
    RegistryState state = reader.state();
    SortedMap<String, List<String>> found = new TreeMap<>();
    ignored.forEach(
        (key, why) ->
            found.computeIfAbsent(key.path("subject").asText(""), _ -> new ArrayList<>()).add(why));
    new MigrationDifferences(state, new ParsedSchemas(NODE)).addTo(found);
    return new MigrationCheck(
        state.subjects("").count(),
        state.subjects("").mapToLong(state::versionCount).sum(),
        StoreConfig.heapToWrite(reader.heapBytes()),
        found);
  }

  /** As after compaction, only the last record of a key counts. */
  private static void note(
      Map<ObjectNode, String> ignored,
      ObjectNode key,
      boolean isTombstone,
      @Nullable String problem) {
    String type = key.path("keytype").asText();
    if (isTombstone || (problem == null && KNOWN_KEYS.contains(type))) {
      ignored.remove(key);
    } else {
      ignored.put(
          key,
          "the record %s is skipped: %s"
              .formatted(key, problem == null ? "its key type is not supported" : problem));
    }
  }

  private static LogReader read(Cluster cluster, LogReader.Observer observer) {
    SchemasPartition partition = new SchemasPartition(cluster);
    try {
      Route route =
          partition
              .locate()
              .orElseThrow(() -> new ClientException("the cluster has no topic " + TOPIC));
      new SchemasTopic(cluster, 1).requireOnePartitionInUse(route);
      long limitBytes =
          new StoreConfig(false, 1, Runtime.getRuntime().maxMemory()).loadLimitBytes();
      LogReader reader =
          new LogReader(
              route.topic().id(), partition.start(), List.of(), limitBytes, _ -> {}, observer);
      for (long end = partition.end(route); reader.offset() < end; ) {
        long before = reader.offset();
        partition.fetch(route, before, reader.lastEpoch()).ifPresent(reader::read);
        if (reader.offset() == before) {
          throw new ClientException(
              "%s can't be read at offset %d; try again".formatted(TOPIC, before));
        }
      }
      return reader;
    } finally {
      partition.close();
    }
  }
}
