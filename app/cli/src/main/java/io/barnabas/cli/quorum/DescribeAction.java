package io.barnabas.cli.quorum;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.Console;
import io.barnabas.cli.TextTable;
import io.barnabas.client.ServerErrorException;
import io.barnabas.console.cluster.QuorumProbe;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeQuorumRequest;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows who leads, who votes and who follows, in Kafka's words. */
@Command(
    name = "describe",
    description = "Show the state of the quorum, or how far each node has come.")
public final class DescribeAction implements Runnable {

  private final Console console;
  private final MetadataQuorumCommand quorum;

  @Option(names = "--status", description = "Show who leads, and who votes and follows.")
  private boolean status;

  @Option(names = "--replication", description = "Show how far each node has come.")
  private boolean replication;

  @Option(names = "--human-readable", description = "Show how long ago, instead of when.")
  private boolean humanReadable;

  DescribeAction(Console console, MetadataQuorumCommand quorum) {
    this.console = console;
    this.quorum = quorum;
  }

  @Override
  public void run() {
    refuse(status == replication, "choose one of --status and --replication");
    refuse(status && humanReadable, "--human-readable is for --replication");
    DescribeQuorumResponse answer =
        quorum.connection.ask(
            question(), DescribeQuorumResponse.class, DescribeAction::isOfLeader, quorum.config);
    if (status) {
      printStatus(answer);
    } else {
      printReplication(partition(answer));
    }
  }

  /** Asks for the state of the quorum. */
  public static DescribeQuorumRequest question() {
    return QuorumProbe.request();
  }

  /** Throws for any error that does not mean "not the leader". */
  private static boolean isOfLeader(DescribeQuorumResponse answer) {
    short code =
        answer.errorCode() == ErrorCode.NONE.code()
            ? partition(answer).errorCode()
            : answer.errorCode();
    return switch (ServerErrorException.codeOf(code)) {
      case NONE -> true;
      case NOT_LEADER_OR_FOLLOWER, NOT_CONTROLLER, REQUEST_TIMED_OUT -> false;
      default ->
          throw ServerErrorException.of(
              code, ServerErrorException.explain(code, "DESCRIBE", "the cluster"));
    };
  }

  private static DescribeQuorumResponse.PartitionData partition(DescribeQuorumResponse answer) {
    return answer.topics().getFirst().partitions().getFirst();
  }

  private static ReplicaState leader(DescribeQuorumResponse.PartitionData partition) {
    return partition.currentVoters().stream()
        .filter(voter -> voter.replicaId() == partition.leaderId())
        .findFirst()
        .orElseGet(ReplicaState::new);
  }

  private void printStatus(DescribeQuorumResponse answer) {
    DescribeQuorumResponse.PartitionData partition = partition(answer);
    ReplicaState leader = leader(partition);
    ReplicaState last =
        partition.currentVoters().stream()
            .min((one, other) -> Long.compare(one.logEndOffset(), other.logEndOffset()))
            .orElse(leader);
    boolean areTimesKnown =
        leader.lastCaughtUpTimestamp() >= 0 && last.lastCaughtUpTimestamp() >= 0;
    long lagMs = areTimesKnown ? leader.lastCaughtUpTimestamp() - last.lastCaughtUpTimestamp() : -1;
    line("ClusterId", quorum.connection.clusterId(quorum.config));
    line("LeaderId", partition.leaderId());
    line("LeaderEpoch", partition.leaderEpoch());
    line("HighWatermark", partition.highWatermark());
    line("MaxFollowerLag", leader.logEndOffset() - last.logEndOffset());
    line("MaxFollowerLagTimeMs", leader.equals(last) ? 0 : lagMs);
    line("CurrentVoters", nodes(answer, partition.currentVoters()));
    line("CurrentObservers", nodes(answer, partition.observers()));
  }

  private void line(String name, Object value) {
    console.out().println((name + ":").concat(" ".repeat(24 - name.length() - 1)) + value);
  }

  private static String nodes(DescribeQuorumResponse answer, List<ReplicaState> replicas) {
    return replicas.stream()
        .map(replica -> node(answer, replica))
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static String node(DescribeQuorumResponse answer, ReplicaState replica) {
    Uuid directory = replica.replicaDirectoryId();
    String endpoints =
        answer.nodes().stream()
            .filter(node -> node.nodeId() == replica.replicaId())
            .flatMap(node -> node.listeners().stream())
            .map(it -> "\"%s://%s:%d\"".formatted(it.name(), it.host(), it.port()))
            .collect(Collectors.joining(", "));
    return "{\"id\": %d%s%s}"
        .formatted(
            replica.replicaId(),
            directory.equals(Uuid.ZERO) ? "" : ", \"directoryId\": \"" + directory + "\"",
            endpoints.isEmpty() ? "" : ", \"endpoints\": [" + endpoints + "]");
  }

  private void printReplication(DescribeQuorumResponse.PartitionData partition) {
    ReplicaState leader = leader(partition);
    record Row(ReplicaState state, String status) {}
    List<Row> rows = new ArrayList<>(List.of(new Row(leader, "Leader")));
    partition.currentVoters().stream()
        .filter(voter -> !voter.equals(leader))
        .forEach(voter -> rows.add(new Row(voter, "Follower")));
    partition.observers().forEach(observer -> rows.add(new Row(observer, "Observer")));
    new TextTable<>(rows)
        .column("NodeId", it -> it.state.replicaId())
        .column("DirectoryId", it -> it.state.replicaDirectoryId())
        .column("LogEndOffset", it -> it.state.logEndOffset())
        .column("Lag", it -> leader.logEndOffset() - it.state.logEndOffset())
        .column("LastFetchTimestamp", it -> time(it.state.lastFetchTimestamp()))
        .column("LastCaughtUpTimestamp", it -> time(it.state.lastCaughtUpTimestamp()))
        .column("Status", Row::status)
        .printTabbed(console.out());
  }

  private String time(long timestampMs) {
    return humanReadable && timestampMs >= 0
        ? System.currentTimeMillis() - timestampMs + " ms ago"
        : Long.toString(timestampMs);
  }
}
