package io.barnabas.registry.validation;

import io.barnabas.client.ClientException;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.topic.ValidationSettings;
import io.barnabas.environment.Stages;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.observability.topics.FailingClient;
import io.barnabas.record.BatchRule;
import io.barnabas.registry.Registry;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A broker's schema validation, and the failures that it has seen since it started. Thread-safe.
 */
public final class SchemaValidation implements MetricSource {
  private static final MetricType TYPE = new MetricType("barnabas", "SchemaValidation");

  /** Beyond this, the clients that failed longest ago are forgotten. */
  private static final int MAX_CLIENTS = 5_000;

  private static final int MAX_TEXT_CHARS = 500;

  private record Key(String topic, List<String> client) {}

  private final SchemaLookups lookups;
  private final Map<String, ValidationSettings> settingsByTopic = new HashMap<>();
  private final Map<String, Long> invalidRecords = new TreeMap<>();
  private final SequencedMap<Key, FailingClient> clients = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * @param registry supplies the registry, or empty while the cluster has none; may block
   */
  public SchemaValidation(Supplier<Optional<Registry>> registry) {
    lookups =
        new SchemaLookups(
            () ->
                registry
                    .get()
                    .orElseThrow(
                        () ->
                            new ClientException(
                                "this cluster has no topic _schemas. Set schema.registry.port on a broker, or turn the topic's validation off"))
                    .log());
  }

  public BatchRule forBatch(
      String topic, ValidationSettings settings, Requester who, String clientId) {
    return new BatchValidation(
        topic,
        settings,
        lookups,
        (fault, records) ->
            note(
                topic,
                new FailingClient(
                    cut(who.principal().toString()),
                    cut(clientId),
                    who.host(),
                    records,
                    System.currentTimeMillis(),
                    cut(fault))));
  }

  private static String cut(String text) {
    return text.length() > MAX_TEXT_CHARS ? text.substring(0, MAX_TEXT_CHARS) + "…" : text;
  }

  /**
   * Starts tracking a topic, and resets its failing clients if its settings have changed. Also
   * loads the registry early, before an outage can prevent that.
   */
  public synchronized void add(String topic, ValidationSettings current) {
    invalidRecords.putIfAbsent(topic, 0L);
    if (!current.equals(settingsByTopic.put(topic, current))) {
      clients.keySet().removeIf(it -> it.topic().equals(topic));
      Stages.watch(lookups.lookUp(Set.of()));
    }
  }

  public synchronized void remove(String topic) {
    if (invalidRecords.remove(topic) != null) {
      settingsByTopic.remove(topic);
      clients.keySet().removeIf(it -> it.topic().equals(topic));
    }
  }

  private synchronized void note(String topic, FailingClient client) {
    if (invalidRecords.computeIfPresent(topic, (_, count) -> count + client.records()) != null) {
      clients.merge(new Key(topic, client.identity()), client, FailingClient::plus);
    }
    if (clients.size() > MAX_CLIENTS) {
      clients.pollFirstEntry();
    }
  }

  public synchronized List<FailingClient> failingClients(String topic) {
    return clients.entrySet().stream()
        .filter(it -> it.getKey().topic().equals(topic))
        .map(Map.Entry::getValue)
        .toList();
  }

  private synchronized Map<String, Long> counts() {
    return new TreeMap<>(invalidRecords);
  }

  @Override
  public void writeTo(MetricWriter out) {
    counts()
        .forEach(
            (topic, count) ->
                out.meter(TYPE, "InvalidRecordsPerSec", count, "records", List.of("topic", topic)));
  }
}
