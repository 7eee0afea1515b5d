package io.barnabas.console.topic;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.config.topic.ValidationSettings;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.observability.topics.FailingClient;
import io.barnabas.protocol.message.DescribeProducersResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The clients that fail a topic's schema validation, collected from all brokers that host the
 * topic.
 *
 * @param mode off, report or enforce
 * @param unreachable brokers whose counts are missing
 */
public record ValidationPage(
    String mode, @JsonUnwrapped Paging.Page<FailingClient> clients, List<Integer> unreachable) {
  public static ValidationPage of(Cluster cluster, Request request) {
    String topic = request.name("topic");
    Map<String, String> configs = new HashMap<>();
    new ConfigAdmin(cluster)
        .describe(ConfigResource.topic(topic))
        .forEach(it -> configs.put(it.name(), String.valueOf(it.value())));
    Optional<ValidationSettings> settings = ValidationSettings.of(configs);
    Set<Integer> brokers = new TreeSet<>();
    if (settings.isPresent()) {
      cluster.topic(topic).partitions().forEach(it -> brokers.addAll(it.replicas()));
    }
    Map<List<String>, FailingClient> clients = new HashMap<>();
    List<Integer> unreachable = new ArrayList<>();
    for (int broker : brokers) {
      try {
        FailingClient.in(
                cluster.ask(broker, FailingClient.request(topic), DescribeProducersResponse.class))
            .forEach(it -> clients.merge(it.identity(), it, FailingClient::plus));
      } catch (ClientException _) {
        unreachable.add(broker);
      }
    }
    return new ValidationPage(
        settings.map(it -> it.onlyReports() ? "report" : "enforce").orElse("off"),
        new Paging(request)
            .page(
                clients.values().stream()
                    .sorted(Comparator.comparingLong(FailingClient::lastMs).reversed())),
        unreachable);
  }
}
