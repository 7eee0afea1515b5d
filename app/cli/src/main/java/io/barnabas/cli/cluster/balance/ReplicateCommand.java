package io.barnabas.cli.cluster.balance;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.reassign.Disks;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.console.operations.ReplicaChoice;
import io.barnabas.metadata.placement.Layout;
import io.barnabas.metadata.placement.Move;
import io.barnabas.metadata.placement.PartitionLoad;
import io.barnabas.metadata.placement.RackGoal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas cluster replicate}. */
@Command(
    name = "replicate",
    sortOptions = false,
    description = {
      "Set the replication factor of existing topics, and wait for the copies. Clients go on meanwhile.",
      "",
      "Without --topic, it only adds replicas, to all topics that have fewer."
    },
    footer = {
      "",
      "Examples:",
      "  barnabas cluster replicate --bootstrap-server kafka1:9092",
      "  barnabas cluster replicate --bootstrap-server kafka1:9092 --topic clicks --replication-factor 2"
    })
public final class ReplicateCommand implements Callable<Integer> {
  private static final int USUAL_FACTOR = 3;
  private static final double MB = 1e6;

  private final Console console;

  @Mixin private final ConnectionOptions connection = new ConnectionOptions();
  @Mixin private final MoveOptions options = new MoveOptions();

  @Option(names = "--replication-factor", paramLabel = "COUNT", description = "Default: 3.")
  private int factor = USUAL_FACTOR;

  @Option(names = "--topic", paramLabel = "NAME", split = ",", description = "May be repeated.")
  private List<String> topics = new ArrayList<>();

  public ReplicateCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (factor < 1) {
      throw new UsageException("--replication-factor must be 1 or more");
    }
    try (Cluster cluster = connection.clusterWithOwnLogin()) {
      MoveSteps steps = options.steps(cluster, console);
      steps.awaitEarlier();
      List<Move> moves = plan(cluster);
      long bytes = moves.stream().mapToLong(it -> it.partition().bytes() * added(it).count()).sum();
      console
          .out()
          .printf("Partitions to change: %d. To copy: %.1f MB.%n", moves.size(), bytes / MB);
      console.out().flush();
      if (!moves.isEmpty() && !steps.run(moves)) {
        throw new ClientException("a broker has gone. Run the command again when it is back");
      }
      console
          .out()
          .printf(
              topics.isEmpty()
                  ? "All topics have at least %d replicas.%n"
                  : "The replication factor is %d.%n",
              factor);
    }
    return 0;
  }

  private static Stream<Integer> added(Move move) {
    return move.replicas().stream().filter(it -> !move.partition().replicas().contains(it));
  }

  private List<Move> plan(Cluster cluster) throws InterruptedException {
    Layout layout = new ClusterLoads(cluster).layout(Set.of(), Duration.ZERO);
    ClusterView view = cluster.describeAllTopics();
    if (topics.isEmpty()) {
      Disks.requireAllVisible(cluster, view.nodes().keySet());
    }
    for (String topic : topics) {
      if (!view.topics().containsKey(topic)) {
        throw new ClientException("there is no topic " + topic);
      }
    }
    List<Integer> usable = new ArrayList<>(new TreeSet<>(view.nodes().keySet()));
    usable.removeIf(
        it -> layout.leaving().contains(it) || layout.roomBytes().getOrDefault(it, 0L) < 0);
    if (usable.size() < factor) {
      throw new ClientException(
          "%d replicas need as many brokers, but only %s can take any. Add or start brokers, or lower --replication-factor"
              .formatted(factor, usable));
    }
    Map<String, Long> bytes =
        layout.partitions().stream()
            .collect(Collectors.toMap(PartitionLoad::toString, PartitionLoad::bytes));
    RackGoal racks = new RackGoal(layout.brokers(), layout.leaving());
    List<Move> moves = new ArrayList<>();
    for (TopicView topic : view.allTopics()) {
      if (topics.isEmpty() || topics.contains(topic.name())) {
        // Ties go to the first broker, so topics of one partition must not all begin with the same.
        Collections.rotate(usable, 1);
        addMoves(topic, new ReplicaChoice(usable, racks, factor), bytes, moves);
      }
    }
    requireRoom(moves, layout.roomBytes());
    return moves;
  }

  private void addMoves(
      TopicView topic, ReplicaChoice choice, Map<String, Long> bytes, List<Move> moves) {
    List<List<Integer>> chosen =
        choice.resize(
            topic.partitions().stream()
                .map(
                    it ->
                        new PartitionState(
                            it.index(), it.leaderId(), it.replicas(), it.inSyncReplicas(), 0, 0, 0))
                .toList());
    for (PartitionView it : topic.partitions()) {
      String name = topic.name() + "-" + it.index();
      if (it.replicas().size() < factor || (it.replicas().size() > factor && !topics.isEmpty())) {
        if (!it.hasLeader()) {
          throw new ClientException(
              name + " is offline. Start the brokers that have its replicas first");
        }
        var load =
            new PartitionLoad(
                topic.name(), it.index(), it.replicas(), bytes.getOrDefault(name, 0L), 0);
        moves.add(new Move(load, chosen.get(it.index()), "another replication factor"));
      }
    }
  }

  private static void requireRoom(List<Move> moves, Map<Integer, Long> roomBytes) {
    Map<Integer, Long> needed = new TreeMap<>();
    moves.forEach(
        move -> added(move).forEach(it -> needed.merge(it, move.partition().bytes(), Long::sum)));
    needed.forEach(
        (broker, bytes) -> {
          long room = roomBytes.getOrDefault(broker, Long.MAX_VALUE);
          if (bytes > room) {
            throw new ClientException(
                "nothing was changed, because broker %d would get %.1f MB, and has room for %.1f MB"
                    .formatted(broker, bytes / MB, room / MB));
          }
        });
  }
}
