package io.barnabas.quorum;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeQuorumRequest;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks all controllers from time to time what they lead, and finds what the Raft library does not:
 * a listener that nobody reaches, and two quorums with one cluster id. The library would take their
 * logs for one. To be used on the home shard.
 */
final class QuorumSurvey {
  private static final Logger log = LoggerFactory.getLogger(QuorumSurvey.class);
  private static final long INTERVAL_MS = 5_000;
  private static final long SEARCH_PAUSE_NS = 50_000_000;
  private static final byte CONTROLLERS = 2;

  /** A restart is over before so many questions in a row have failed. */
  private static final int FAILURES_TO_TELL = 3;

  private final Shard home;
  private final Tasks tasks;
  private final Transport transport;
  private final QuorumMember member;
  private final Map<InetSocketAddress, RequestChannel> channels = new LinkedHashMap<>();
  private final Map<InetSocketAddress, Integer> failures = new HashMap<>();
  private Set<InetSocketAddress> rivals = Set.of();
  private final Set<InetSocketAddress> foreign = new HashSet<>();
  private final Set<InetSocketAddress> searched = new HashSet<>();
  private long nextSearchNs;
  private boolean hasToldOfRivals;

  /**
   * What a leader says.
   *
   * @param voters their ids, each with that of its directory
   * @param addresses where they listen
   */
  record Quorum(
      InetSocketAddress leader,
      int leaderId,
      int epoch,
      List<String> voters,
      List<InetSocketAddress> addresses) {}

  QuorumSurvey(Shard home, Transport transport, QuorumMember member) {
    this.home = home;
    this.tasks = new Tasks(home);
    this.transport = transport;
    this.member = member;
    this.nextSearchNs = home.clock().monotonicNs();
  }

  /** Fails with {@link MetadataStoreException} if a broker can't know which quorum to follow. */
  CompletionStage<Void> requireOneQuorum() {
    if (member.settings().isController() || member.others().size() < 2) {
      return Stages.done();
    }
    return askAll()
        .thenAccept(
            quorums -> {
              if (areApart(quorums)) {
                throw new MetadataStoreException(complaint(quorums));
              }
            });
  }

  /**
   * Goes on asking until it is closed.
   *
   * @param followed where the leader is that this node follows
   */
  void repeat(Supplier<Optional<InetSocketAddress>> followed) {
    tasks.repeat(
        "quorum survey",
        INTERVAL_MS,
        () -> askAll().thenAccept(it -> conclude(it, followed.get())));
  }

  /** Tells of each other controller that leads now. Asks none that has yet to respond. */
  void findLeader(Consumer<Quorum> found) {
    if (home.clock().monotonicNs() - nextSearchNs >= 0) {
      nextSearchNs = home.clock().monotonicNs() + SEARCH_PAUSE_NS;
      for (InetSocketAddress other : member.others()) {
        if (!isRival(other) && searched.add(other)) {
          Stages.onSuccess(
              ask(other),
              led -> {
                searched.remove(other);
                led.ifPresent(found);
              });
        }
      }
    }
  }

  /**
   * A controller belongs to another cluster. It may have been set up wrongly; if all others say so,
   * it is this node, and its start fails.
   */
  void onForeign(InetSocketAddress other, Path ownerFile, CompletableFuture<Void> start) {
    if (foreign.add(other)) {
      Stages.onSuccess(
          clusterOf(other), cluster -> tellOfForeign(other, cluster, ownerFile, start));
    }
  }

  private void tellOfForeign(
      InetSocketAddress other, String cluster, Path ownerFile, CompletableFuture<Void> start) {
    String line =
        "%s says cluster %s, and the controller at %s belongs to %s: correct %s, or give the node that is wrong an empty folder in log.dirs"
            .formatted(
                ownerFile,
                member.clusterId(),
                text(other),
                cluster,
                member.settings().voters().isEmpty()
                    ? "controller.quorum.bootstrap.servers"
                    : "controller.quorum.voters");
    if (!foreign.containsAll(member.others())
        || !start.completeExceptionally(new MetadataStoreException(line))) {
      log.warn(line);
    }
  }

  /** Whether a controller belongs to another quorum than the one that this node follows. */
  boolean isRival(InetSocketAddress controller) {
    return rivals.contains(controller);
  }

  /** Without a leader it keeps what it knows: that is when the library looks for another. */
  private void conclude(List<Quorum> quorums, Optional<InetSocketAddress> followed) {
    boolean areApart = areApart(quorums);
    if (areApart && !hasToldOfRivals) {
      log.error(complaint(quorums));
    }
    hasToldOfRivals = areApart;
    quorums.stream()
        .filter(quorum -> followed.filter(quorum.addresses()::contains).isPresent())
        .findFirst()
        .ifPresent(own -> rivals = rivalsOf(own, quorums));
  }

  /** A leader and its successor share voters. */
  private static Set<InetSocketAddress> rivalsOf(Quorum own, List<Quorum> quorums) {
    return quorums.stream()
        .filter(other -> Collections.disjoint(own.voters(), other.voters()))
        .flatMap(other -> other.addresses().stream())
        .collect(Collectors.toSet());
  }

  private static boolean areApart(List<Quorum> quorums) {
    return quorums.size() > 1 && !rivalsOf(quorums.getFirst(), quorums).isEmpty();
  }

  private static String complaint(List<Quorum> quorums) {
    return "The controllers at %s each lead a quorum of their own: keep one, and format the others again with --no-initial-controllers, so that they join it"
        .formatted(
            quorums.stream()
                .map(quorum -> text(quorum.leader()))
                .sorted()
                .collect(Collectors.joining(" and ")));
  }

  private CompletionStage<List<Quorum>> askAll() {
    List<InetSocketAddress> controllers = new ArrayList<>(member.others());
    if (member.settings().isController() && !controllers.isEmpty()) {
      controllers.add(member.address());
    }
    List<Quorum> quorums = new ArrayList<>();
    return Stages.all(controllers, it -> ask(it).thenAccept(led -> led.ifPresent(quorums::add)))
        .thenApply(_ -> quorums);
  }

  private CompletionStage<Optional<Quorum>> ask(InetSocketAddress controller) {
    DescribeQuorumRequest.TopicData metadata =
        new DescribeQuorumRequest.TopicData()
            .topicName("__cluster_metadata")
            .partitions(List.of(new DescribeQuorumRequest.PartitionData()));
    return channelTo(controller)
        .ask(
            new DescribeQuorumRequest().topics(List.of(metadata)),
            DescribeQuorumResponse.class,
            member.settings().requestTimeoutMs())
        .handle(
            outcome(
                (answer, failure) -> {
                  if (failure != null) {
                    noteFailure(controller, failure);
                    return Optional.empty();
                  }
                  failures.remove(controller);
                  return ledBy(controller, answer);
                }));
  }

  /** The id of a controller's cluster, for the operator. */
  private CompletionStage<String> clusterOf(InetSocketAddress controller) {
    return channelTo(controller)
        .ask(
            new DescribeClusterRequest().endpointType(CONTROLLERS),
            DescribeClusterResponse.class,
            member.settings().requestTimeoutMs())
        .handle(
            outcome(
                (answer, _) ->
                    answer == null || answer.clusterId().isEmpty()
                        ? "another cluster"
                        : "cluster " + answer.clusterId()));
  }

  private RequestChannel channelTo(InetSocketAddress controller) {
    return channels.computeIfAbsent(
        controller,
        _ ->
            new RequestChannel(
                home, transport, controller, ChannelSettings.of("raft-" + member.nodeId())));
  }

  private void noteFailure(InetSocketAddress controller, Throwable failure) {
    if (failures.merge(controller, 1, Integer::sum) == FAILURES_TO_TELL && !tasks.isClosed()) {
      log.warn(
          "The controller at {} does not respond ({}): start it, or check its listeners and the network",
          text(controller),
          failure.getMessage());
    }
  }

  private static Optional<Quorum> ledBy(InetSocketAddress asked, DescribeQuorumResponse answer) {
    List<String> voters =
        answer.topics().stream()
            .flatMap(topic -> topic.partitions().stream())
            .flatMap(partition -> partition.currentVoters().stream())
            .map(voter -> voter.replicaId() + " " + voter.replicaDirectoryId())
            .toList();
    Stream<InetSocketAddress> told =
        answer.nodes().stream()
            .flatMap(node -> node.listeners().stream())
            .map(it -> InetSocketAddress.createUnresolved(it.host(), it.port()));
    if (voters.isEmpty()) {
      return Optional.empty();
    }
    var led = answer.topics().getFirst().partitions().getFirst();
    List<InetSocketAddress> addresses = Stream.concat(Stream.of(asked), told).toList();
    return Optional.of(new Quorum(asked, led.leaderId(), led.leaderEpoch(), voters, addresses));
  }

  static String text(InetSocketAddress address) {
    return address.getHostString() + ":" + address.getPort();
  }

  void close() {
    tasks.close();
    channels.values().forEach(RequestChannel::close);
  }
}
