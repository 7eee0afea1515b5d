package io.barnabas.observability.status;

import io.barnabas.client.Cluster;
import io.barnabas.environment.CommitTimes;
import io.barnabas.environment.DiskLoad;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.primitive.TaggedFields;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What has used a log directory's disk in about the last ten seconds. Directories on one file
 * system report the same figures. On the wire, this is a tagged field of DescribeLogDirs.
 *
 * @param shortOf {@link #THROUGHPUT} or {@link #IOPS} while the disk is at its limit; else empty
 * @param uses those with traffic, the largest first
 * @param syncs null before the first journal commit
 */
public record DiskUsage(String path, String shortOf, List<Use> uses, @Nullable Syncs syncs) {
  public static final String THROUGHPUT = "throughput";
  public static final String IOPS = "IOPS";

  private static final int TAG = 10_002;
  private static final int NAMED_USES = 3;
  private static final Pattern USE = Pattern.compile("([a-z-]+):(\\d{1,15}):(\\d{1,15})");

  private static final Pattern SYNCS = Pattern.compile("syncs=(\\d{1,15})/(\\d{1,15})");

  public DiskUsage(String path, String shortOf, List<Use> uses) {
    this(path, shortOf, uses, null);
  }

  /** The times of the latest journal commits. */
  public record Syncs(long p50Us, long p99Us) {}

  /** The traffic of one class of work. */
  public record Use(String name, long bytesPerSecond, long requestsPerSecond) {}

  /** May be called from any thread. */
  public static DiskLoad loadOf(Shard shard, Path directory) {
    return shard.disk().of(directory).scheduler(shard.clock()).load();
  }

  /** May be called from any thread. */
  public static List<DiskUsage> of(Shard shard, List<String> logDirs) {
    return logDirs.stream()
        .map(Path::of)
        .map(it -> of(it.toString(), loadOf(shard, it)).with(commitTimesOf(shard, it).sortedUs()))
        .toList();
  }

  /** May be called from any thread. */
  public static CommitTimes commitTimesOf(Shard shard, Path directory) {
    return shard.disk().of(directory).scheduler(shard.clock()).commitTimes();
  }

  private DiskUsage with(long[] sortedUs) {
    int count = sortedUs.length;
    return count == 0
        ? this
        : new DiskUsage(
            path, shortOf, uses, new Syncs(sortedUs[count / 2], sortedUs[count * 99 / 100]));
  }

  public static DiskUsage of(String path, DiskLoad load) {
    String shortOf =
        switch (load.shortage()) {
          case NONE -> "";
          case BYTES -> THROUGHPUT;
          case REQUESTS -> IOPS;
        };
    ToLongFunction<Use> size = shortOf.equals(IOPS) ? Use::requestsPerSecond : Use::bytesPerSecond;
    return new DiskUsage(
        path,
        shortOf,
        load.perSecond().entrySet().stream()
            .map(
                it ->
                    new Use(
                        it.getKey().label(),
                        Math.round(it.getValue().bytes()),
                        Math.round(it.getValue().requests())))
            .filter(it -> it.bytesPerSecond() >= 1_000 || it.requestsPerSecond() > 0)
            .sorted(Comparator.comparingLong(size).reversed())
            .toList());
  }

  /** The totals, and the largest uses of what is short. */
  public String summary() {
    long bytes = uses.stream().mapToLong(Use::bytesPerSecond).sum();
    long requests = uses.stream().mapToLong(Use::requestsPerSecond).sum();
    ToLongFunction<Use> percent =
        shortOf.equals(IOPS)
            ? it -> 100 * it.requestsPerSecond() / Math.max(1, requests)
            : it -> 100 * it.bytesPerSecond() / Math.max(1, bytes);
    String largest =
        uses.stream()
            .limit(NAMED_USES)
            .map(it -> it.name() + " " + percent.applyAsLong(it) + "%")
            .collect(Collectors.joining(", "));
    return String.format(Locale.ROOT, "%.1f MB/s, %d IOPS (%s)", bytes / 1e6, requests, largest);
  }

  /** Empty for Kafka. */
  public static List<DiskUsage> ask(Cluster cluster, int broker) {
    var request =
        new DescribeLogDirsRequest()
            .topics(List.of())
            .unknownTaggedFields(List.of(TaggedFields.empty(TAG)));
    return in(cluster.ask(broker, request, DescribeLogDirsResponse.class));
  }

  public static boolean isAskedIn(DescribeLogDirsRequest request) {
    return TaggedFields.has(request.unknownTaggedFields(), TAG);
  }

  public static DescribeLogDirsResponse response(List<DiskUsage> directories) {
    String lines = directories.stream().map(DiskUsage::line).collect(Collectors.joining("\n"));
    return new DescribeLogDirsResponse()
        .unknownTaggedFields(List.of(TaggedFields.ofText(TAG, lines)));
  }

  private String line() {
    String times = syncs == null ? "" : ";syncs=" + syncs.p50Us() + "/" + syncs.p99Us();
    return uses.stream()
        .map(it -> it.name() + ":" + it.bytesPerSecond() + ":" + it.requestsPerSecond())
        .collect(Collectors.joining(",", shortOf + " ", times + " " + path));
  }

  static List<DiskUsage> in(DescribeLogDirsResponse response) {
    return TaggedFields.lines(response.unknownTaggedFields(), TAG)
        .map(line -> line.split(" ", 3))
        .filter(it -> it.length == 3)
        .map(it -> new DiskUsage(it[2], it[0], usesIn(it[1]), syncsIn(it[1])))
        .toList();
  }

  private static List<Use> usesIn(String text) {
    return USE.matcher(text)
        .results()
        .map(it -> new Use(it.group(1), Long.parseLong(it.group(2)), Long.parseLong(it.group(3))))
        .toList();
  }

  private static @Nullable Syncs syncsIn(String text) {
    return SYNCS
        .matcher(text)
        .results()
        .map(it -> new Syncs(Long.parseLong(it.group(1)), Long.parseLong(it.group(2))))
        .findFirst()
        .orElse(null);
  }
}
