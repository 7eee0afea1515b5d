package io.barnabas.cli.doctor;

import io.barnabas.broker.storage.DiskReserve;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.LogDir;
import io.barnabas.client.admin.LogDirAdmin;
import io.barnabas.environment.text.ShellWord;
import io.barnabas.observability.status.DiskUsage;
import io.barnabas.observability.status.RemoteStatus;
import io.barnabas.observability.status.SyncTimes;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks at the room and the speed of every broker's log directories, and at its bucket. */
record DiskSpace(Cluster cluster, ClusterFaults faults) {
  /** From here on, retention is often too late for a burst. */
  private static final double SCARCE = 0.1;

  private static final long GIB = 1L << 30;
  private static final int NAMED_TOPICS = 3;

  List<Finding> findings() {
    return cluster.view().nodes().keySet().stream()
        .filter(faults::responds)
        .flatMap(id -> ofBroker(id).stream())
        .toList();
  }

  private List<Finding> ofBroker(int node) {
    try {
      List<LogDir> directories = new LogDirAdmin(cluster).describe(node);
      // Brokers too old to tell their free space may know no tagged fields either.
      boolean knowsTags = directories.stream().anyMatch(it -> it.totalBytes() > 0);
      Optional<RemoteStatus> remote =
          knowsTags ? RemoteStatus.ask(cluster, node, List.of()) : Optional.empty();
      String advice =
          remote.isPresent()
              ? "Tier them, lower their retention.bytes or retention.ms"
              : "Lower their retention.bytes or retention.ms";
      return Stream.concat(
              directories.stream().map(it -> check(node, it, advice)),
              Stream.concat(
                  knowsTags
                      ? Stream.concat(
                          slowDirectories(node),
                          DiskUsage.ask(cluster, node).stream().flatMap(it -> check(node, it)))
                      : Stream.empty(),
                  remote.stream().flatMap(it -> check(node, it))))
          .toList();
    } catch (ClientException e) {
      return ofSilentDisks(node, e);
    }
  }

  /** A hung disk may be why no sizes came. Sync times wait for none. */
  private List<Finding> ofSilentDisks(int node, ClientException cause) {
    Finding unchecked =
        Finding.warning("The disks of broker " + node + " were not checked: " + cause.getMessage());
    try {
      return Stream.concat(slowDirectories(node), Stream.of(unchecked)).toList();
    } catch (ClientException e) {
      return List.of(unchecked);
    }
  }

  private Stream<Finding> slowDirectories(int node) {
    var response = cluster.ask(node, SyncTimes.request(), DescribeLogDirsResponse.class);
    return SyncTimes.in(response).directories().stream()
        .filter(SyncTimes.Directory::isSlow)
        .map(
            it ->
                Finding.fault(
                    "Broker %d has a slow or hung log directory %s. Check the disk."
                        .formatted(node, it.path())));
  }

  private static Stream<Finding> check(int node, DiskUsage usage) {
    Stream<Finding> syncs =
        Stream.ofNullable(usage.syncs())
            .map(
                it ->
                    Finding.good(
                        "Broker %d syncs the journal in %s in %.1f ms (p50) to %.1f ms (p99). Each acknowledgement waits for a sync."
                            .formatted(
                                node, usage.path(), it.p50Us() / 1000.0, it.p99Us() / 1000.0)));
    return Stream.concat(syncs, atLimit(node, usage));
  }

  private static Stream<Finding> atLimit(int node, DiskUsage usage) {
    return Stream.of(usage)
        .filter(it -> !it.shortOf().isEmpty())
        .map(
            it ->
                Finding.warning(
                    "The disk of %s on broker %d is at its %s limit: %s. Raise the volume's %s per second, or add disks or brokers."
                        .formatted(
                            it.path(),
                            node,
                            it.shortOf(),
                            it.summary(),
                            it.shortOf().equals(DiskUsage.IOPS) ? "requests" : "bytes")));
  }

  private static Stream<Finding> check(int node, RemoteStatus remote) {
    return remote.troubles().isEmpty()
        ? Stream.of(Finding.good("Broker " + node + " has met no failure of remote storage."))
        : remote.troubles().values().stream()
            .map(cause -> Finding.fault("Remote storage fails on broker " + node + ": " + cause));
  }

  static Finding check(int node, LogDir directory, String advice) {
    String where = "Broker " + node + " has ";
    if (directory.usableBytes() < 0 || directory.totalBytes() <= 0) {
      return Finding.fault(
          where
              + "a log directory "
              + directory.path()
              + " that is offline. Mount or repair its disk, or correct log.dirs. If its data is permanently lost, run bin/kafka-storage.sh give-up --config FILE --log-dir "
              + ShellWord.of(directory.path())
              + " on that broker.");
    }
    String left =
        "%s%s of %.1f GB left in %s"
            .formatted(
                where,
                directory.usableBytes() < GIB
                    ? (directory.usableBytes() >> 20) + " MB"
                    : "%.1f".formatted((double) directory.usableBytes() / GIB),
                (double) directory.totalBytes() / GIB,
                directory.path());
    var room =
        new io.barnabas.log.directory.DiskSpace(directory.totalBytes(), directory.usableBytes());
    if (DiskReserve.DEFAULT.isReachedBy(room)) {
      return Finding.fault(left + ", which is full. " + remedy(directory, advice));
    }
    return directory.usableBytes() < directory.totalBytes() * SCARCE
        ? Finding.warning(left + ". " + remedy(directory, advice))
        : Finding.good(left + ".");
  }

  private static String remedy(LogDir directory, String advice) {
    Map<String, Long> topics =
        directory.replicas().stream()
            .collect(
                Collectors.toMap(
                    it -> it.partition().topic(), LogDir.Replica::sizeBytes, Long::sum));
    long ofTopics = topics.values().stream().mapToLong(it -> it).sum();
    long usedBytes = directory.totalBytes() - directory.usableBytes();
    if (ofTopics < usedBytes * SCARCE) {
      return "Its topics hold only %d of the %d MB in use: delete other files, or add room."
          .formatted(ofTopics >> 20, usedBytes >> 20);
    }
    return topics.entrySet().stream()
        .filter(it -> it.getValue() >= ofTopics / 100)
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(NAMED_TOPICS)
        .map(it -> "%s (%d MB)".formatted(it.getKey(), it.getValue() >> 20))
        .collect(
            Collectors.joining(", ", "Its largest topics are ", ". " + advice + ", or add room."));
  }
}
