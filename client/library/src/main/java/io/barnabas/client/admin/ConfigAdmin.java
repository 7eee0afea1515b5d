package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reads and changes configurations; throws {@link ServerErrorException} if the cluster refuses.
 *
 * <pre>{@code
 * new ConfigAdmin(cluster)
 *     .alter(ConfigResource.topic("orders"), List.of(ConfigChange.set("retention.ms", "-1")));
 * }</pre>
 */
public final class ConfigAdmin {
  private final Cluster cluster;

  public ConfigAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The configurations of one resource, as the broker orders them. */
  public List<ConfigEntry> describe(ConfigResource resource) {
    return describe(List.of(resource)).getOrDefault(resource.name(), List.of());
  }

  /** The configurations of several topics, by their names. */
  public Map<String, List<ConfigEntry>> describeTopics(List<String> topics) {
    return topics.isEmpty()
        ? Map.of()
        : describe(topics.stream().map(ConfigResource::topic).toList());
  }

  /** What each configuration of a resource means, in the broker's words (KIP-569). */
  public Map<String, String> meanings(ConfigResource resource) {
    DescribeConfigsRequest request = request(List.of(resource)).includeDocumentation(true);
    DescribeConfigsResponse response = askFor(resource, request, DescribeConfigsResponse.class);
    Map<String, String> meanings = new HashMap<>();
    for (DescribeConfigsResponse.DescribeConfigsResult result : response.results()) {
      ServerErrorException.check(result.errorCode(), result.errorMessage());
      result
          .configs()
          .forEach(
              config ->
                  meanings.put(
                      config.name(), Objects.requireNonNullElse(config.documentation(), "")));
    }
    return meanings;
  }

  /** The values by name, without those that are unset or hidden. */
  public static Map<String, String> values(List<ConfigEntry> configs) {
    Map<String, String> values = new HashMap<>();
    for (ConfigEntry config : configs) {
      if (config.value() != null) {
        values.put(config.name(), config.value());
      }
    }
    return values;
  }

  /** The min.insync.replicas among a topic's configs. */
  public static int minIsr(List<ConfigEntry> configs) {
    return Integer.parseInt(values(configs).getOrDefault("min.insync.replicas", "1"));
  }

  /** The min.insync.replicas of each topic, without transferring its other configs. */
  public Map<String, Integer> minIsrByTopic(List<String> topics) {
    Map<String, Integer> found = new HashMap<>();
    if (!topics.isEmpty()) {
      List<ConfigResource> resources = topics.stream().map(ConfigResource::topic).toList();
      DescribeConfigsRequest request = request(resources).includeSynonyms(false);
      request.resources().forEach(it -> it.configurationKeys(List.of("min.insync.replicas")));
      describe(resources.getFirst(), request)
          .forEach((topic, configs) -> found.put(topic, minIsr(configs)));
    }
    return found;
  }

  private static DescribeConfigsRequest request(List<ConfigResource> resources) {
    return new DescribeConfigsRequest()
        .resources(
            resources.stream()
                .map(
                    resource ->
                        new DescribeConfigsRequest.DescribeConfigsResource()
                            .resourceType(resource.type().id())
                            .resourceName(resource.name())
                            .configurationKeys(null))
                .toList())
        .includeSynonyms(true);
  }

  private Map<String, List<ConfigEntry>> describe(List<ConfigResource> resources) {
    return describe(resources.getFirst(), request(resources));
  }

  private Map<String, List<ConfigEntry>> describe(
      ConfigResource first, DescribeConfigsRequest request) {
    DescribeConfigsResponse response = askFor(first, request, DescribeConfigsResponse.class);
    Map<String, List<ConfigEntry>> described = new HashMap<>();
    for (DescribeConfigsResponse.DescribeConfigsResult result : response.results()) {
      ServerErrorException.check(result.errorCode(), result.errorMessage());
      described.put(
          result.resourceName(), result.configs().stream().map(ConfigAdmin::entryOf).toList());
    }
    return described;
  }

  private static ConfigEntry entryOf(DescribeConfigsResponse.DescribeConfigsResourceResult config) {
    return new ConfigEntry(
        config.name(),
        config.value(),
        ConfigSource.ofId(config.configSource()),
        config.isSensitive(),
        config.readOnly(),
        config.synonyms().stream()
            .map(
                synonym ->
                    new ConfigEntry.Synonym(
                        ConfigSource.ofId(synonym.source()), synonym.name(), synonym.value()))
            .toList());
  }

  /** Changes some of a resource's configurations, all or none. */
  public void alter(ConfigResource resource, List<ConfigChange> changes) {
    alter(resource, changes, false);
  }

  /** Changes configs, or only fails as that would. */
  public void alter(ConfigResource resource, List<ConfigChange> changes, boolean validateOnly) {
    IncrementalAlterConfigsRequest request =
        new IncrementalAlterConfigsRequest()
            .validateOnly(validateOnly)
            .resources(
                List.of(
                    new IncrementalAlterConfigsRequest.AlterConfigsResource()
                        .resourceType(resource.type().id())
                        .resourceName(resource.name())
                        .configs(changes.stream().map(ConfigAdmin::alterable).toList())));
    IncrementalAlterConfigsResponse response =
        cluster.isOfControllers() && resource.type() != ConfigResource.Type.BROKER_LOGGER
            ? cluster.askController(request, IncrementalAlterConfigsResponse.class)
            : askFor(resource, request, IncrementalAlterConfigsResponse.class);
    response
        .responses()
        .forEach(result -> ServerErrorException.check(result.errorCode(), result.errorMessage()));
  }

  private static IncrementalAlterConfigsRequest.AlterableConfig alterable(ConfigChange change) {
    return new IncrementalAlterConfigsRequest.AlterableConfig()
        .name(change.name())
        .configOperation(change.operation().id())
        .value(change.value());
  }

  /** A broker's own configuration is known to that broker only. */
  private <R extends Message> R askFor(
      ConfigResource resource, Message request, Class<R> answerType) {
    boolean ofOneBroker =
        switch (resource.type()) {
          case BROKER, BROKER_LOGGER -> !resource.name().isEmpty();
          case TOPIC, CLIENT_METRICS, GROUP -> false;
        };
    return ofOneBroker
        ? cluster.ask(Integer.parseInt(resource.name()), request, answerType)
        : cluster.askAny(request, answerType);
  }
}
