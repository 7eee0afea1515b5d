package io.barnabas.observability.status;

import io.barnabas.environment.Shard;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sync times of a broker's log directories. Like {@link RemoteStatus}, this is a tagged field
 * of DescribeLogDirs. A request returns the last measurement and starts a new one.
 *
 * @param calm the ids of the directories that have just passed a probe, and had no slow write
 *     lately. Only for {@link #requestAfterProbe}.
 */
public record SyncTimes(List<Directory> directories, List<String> calm) {
  private static final int TAG = 10_001;
  private static final String CALM = "calm ";

  public SyncTimes(List<Directory> directories) {
    this(directories, List.of());
  }

  /** Measures a broker's disks. */
  public interface Source {
    /** Completes on the asker's shard. */
    CompletionStage<SyncTimes> get(Shard asker, boolean probesFirst);
  }

  /**
   * One log directory.
   *
   * @param isSlow whether the directory is hung or has been slow for a while, regardless of other
   *     brokers' disks
   */
  public record Directory(String id, long syncMs, boolean isSlow, String path) {}

  public static DescribeLogDirsRequest request() {
    return request(0);
  }

  /** Asks for a new measurement. */
  public static DescribeLogDirsRequest requestAfterProbe() {
    return request(1);
  }

  private static DescribeLogDirsRequest request(int bytes) {
    return new DescribeLogDirsRequest()
        .topics(List.of())
        .unknownTaggedFields(List.of(new RawTaggedField(TAG, ByteBuffer.allocate(bytes))));
  }

  public static boolean wantsProbeFirst(DescribeLogDirsRequest request) {
    return request.unknownTaggedFields().stream()
        .anyMatch(it -> it.tag() == TAG && it.bytes().hasRemaining());
  }

  public static boolean areAskedIn(DescribeLogDirsRequest request) {
    return TaggedFields.has(request.unknownTaggedFields(), TAG);
  }

  public DescribeLogDirsResponse response() {
    String lines =
        Stream.concat(
                directories.stream()
                    .map(it -> it.id() + " " + it.syncMs() + " " + it.isSlow() + " " + it.path()),
                calm.stream().map(id -> CALM + id))
            .collect(Collectors.joining("\n"));
    return new DescribeLogDirsResponse()
        .unknownTaggedFields(List.of(TaggedFields.ofText(TAG, lines)));
  }

  /** Parses a response, skipping malformed lines. Kafka reports no directories. */
  public static SyncTimes in(DescribeLogDirsResponse response) {
    List<String> lines = TaggedFields.lines(response.unknownTaggedFields(), TAG).toList();
    return new SyncTimes(
        lines.stream()
            .map(line -> line.split(" ", 4))
            .filter(it -> it.length == 4 && it[1].matches("\\d{1,15}"))
            .map(it -> new Directory(it[0], Long.parseLong(it[1]), it[2].equals("true"), it[3]))
            .toList(),
        lines.stream()
            .filter(it -> it.startsWith(CALM))
            .map(it -> it.substring(CALM.length()))
            .toList());
  }
}
