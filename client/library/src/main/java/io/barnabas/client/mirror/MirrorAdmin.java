package io.barnabas.client.mirror;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Node;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.Answer;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.mirror.LinkDescription;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorDescription.Part;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorWire;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Changes and describes links. Throws {@link ServerErrorException} if the cluster refuses.
 *
 * <p>Internal: applications have no use for it.
 */
public final class MirrorAdmin {
  /** Short, so that one hung broker does not hold up the progress reports of the others. */
  private static final int BROKER_TIMEOUT_MS = 5_000;

  private final Cluster cluster;
  private int questions;

  public MirrorAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Runs a command, retrying across controller elections. All commands are idempotent. */
  public void run(String link, MirrorCommand command) {
    cluster.refresh();
    cluster.repeat(
        () ->
            cluster
                .brokers()
                .askAny(MirrorWire.request(link, command), IncrementalAlterConfigsResponse.class)
                .thenAccept(MirrorAdmin::check));
  }

  private static void check(IncrementalAlterConfigsResponse response) {
    try {
      MirrorWire.check(response);
    } catch (RefusedException e) {
      if (e.error() == ErrorCode.INVALID_UPDATE_VERSION) {
        // The topic changed concurrently. Throw a retriable error, so that the next attempt uses
        // its new state.
        throw new ClientException(ClientException.Kind.TIMEOUT, String.valueOf(e.getMessage()), e);
      }
      throw ServerErrorException.of(e.error().code(), e.getMessage());
    }
  }

  /** Sends a query without retrying. Successive calls rotate through the brokers. */
  public <A extends MirrorAnswer> A ask(
      String link, MirrorQuestion question, Class<A> type, int timeoutMs) {
    cluster.refresh();
    List<Node> nodes = List.copyOf(cluster.view().nodes().values());
    DescribeConfigsRequest request = MirrorWire.ask(link, question);
    DescribeConfigsResponse response =
        cluster
            .connection(nodes.get(questions++ % nodes.size()).address(), timeoutMs)
            .send(request, DescribeConfigsResponse.class, request.highestVersion())
            .await();
    return unlessRefused(() -> MirrorWire.answer(response, type));
  }

  public List<LinkDescription> links() {
    return askAny(MirrorWire.ALL_LINKS, Part.LINKS).links();
  }

  /** Asks all brokers. Throws {@link ClientException} if there is no such link. */
  public LinkStatus status(String link) {
    return read(link).stream()
        .filter(it -> it.link().name().equals(link))
        .findAny()
        .orElseThrow(
            () ->
                new ClientException(
                    "there is no link '%s'; this cluster has %s"
                        .formatted(link, links().stream().map(LinkDescription::name).toList())));
  }

  public List<LinkStatus> statusOfAll() {
    return read(MirrorWire.ALL_LINKS);
  }

  private List<LinkStatus> read(String link) {
    MirrorDescription stored = askAny(link, Part.LINKS, Part.TOPICS);
    if (stored.links().isEmpty()) {
      return List.of();
    }
    cluster.refresh();
    List<String> failures = new ArrayList<>();
    Collection<MirrorDescription> responses =
        askAll(cluster.view(), MirrorWire.describe(link, Part.PROGRESS, Part.REPORTS), failures)
            .values();
    return LinkStatus.of(stored, responses, failures);
  }

  /** Why producers can't write to these promoted topics yet; empty if they can. */
  public List<String> whyNotWritable(String link, Set<String> topics) {
    List<String> reasons = new ArrayList<>();
    ClusterView view = cluster.describeTopics(topics, false);
    for (TopicView topic : view.allTopics()) {
      topic.partitions().stream()
          .filter(it -> !it.hasLeader())
          .forEach(it -> reasons.add(topic.name() + "-" + it.index() + " has no leader"));
    }
    // Check all brokers, because any of them may be the next leader.
    askAll(view, MirrorWire.describe(link, Part.TOPICS, Part.PROGRESS), reasons)
        .forEach(
            (broker, seen) -> {
              if (seen.progress().stream().anyMatch(it -> topics.contains(it.topic()))
                  || seen.topics().stream()
                      .anyMatch(
                          it -> topics.contains(it.name()) && it.state() != MirrorState.PROMOTED)) {
                reasons.add("broker " + broker + " has not applied the promotion");
              }
            });
    return reasons;
  }

  private MirrorDescription askAny(String link, Part... parts) {
    return description(
        cluster.askAny(MirrorWire.describe(link, parts), DescribeConfigsResponse.class));
  }

  private Map<Integer, MirrorDescription> askAll(
      ClusterView view, DescribeConfigsRequest request, List<String> failures) {
    Map<Integer, Answer<DescribeConfigsResponse>> asked = new TreeMap<>();
    for (Node node : view.nodes().values()) {
      BrokerConnection broker = cluster.connection(node.address(), BROKER_TIMEOUT_MS);
      asked.put(
          node.id(), broker.send(request, DescribeConfigsResponse.class, request.highestVersion()));
    }
    Map<Integer, MirrorDescription> responses = new TreeMap<>();
    asked.forEach(
        (id, response) -> {
          try {
            responses.put(id, description(response.await()));
          } catch (ClientException e) {
            failures.add("broker " + id + " of this cluster does not report: " + e.getMessage());
          }
        });
    return responses;
  }

  private static MirrorDescription description(DescribeConfigsResponse response) {
    return unlessRefused(() -> MirrorWire.description(response));
  }

  private static <T> T unlessRefused(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (RefusedException e) {
      throw ServerErrorException.of(e.error().code(), e.getMessage());
    }
  }
}
