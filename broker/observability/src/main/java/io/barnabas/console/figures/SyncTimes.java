package io.barnabas.console.figures;

import io.barnabas.environment.Internal;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The sync times of a broker's log directories. Like {@link RemoteStatus}, this is a tagged field
 * of DescribeLogDirs. A request returns the last measurement and starts a new one.
 */
@Internal
public record SyncTimes(List<Directory> directories) {
  private static final int TAG = 10_001;

  /**
   * One log directory.
   *
   * @param isSlow whether the directory is hung or has been slow for a while, regardless of other
   *     brokers' disks
   */
  public record Directory(String id, long syncMs, boolean isSlow, String path) {}

  public static DescribeLogDirsRequest request() {
    return new DescribeLogDirsRequest()
        .topics(List.of())
        .unknownTaggedFields(List.of(new RawTaggedField(TAG, ByteBuffer.allocate(0))));
  }

  public static boolean areAskedIn(DescribeLogDirsRequest request) {
    return request.unknownTaggedFields().stream().anyMatch(it -> it.tag() == TAG);
  }

  public DescribeLogDirsResponse response() {
    String lines =
        directories.stream()
            .map(it -> it.id() + " " + it.syncMs() + " " + it.isSlow() + " " + it.path())
            .collect(Collectors.joining("\n"));
    return new DescribeLogDirsResponse()
        .unknownTaggedFields(
            List.of(new RawTaggedField(TAG, StandardCharsets.UTF_8.encode(lines))));
  }

  /**
   * Parses a response, skipping malformed lines. Kafka and releases before 0.4.0 report no
   * directories.
   */
  public static SyncTimes in(DescribeLogDirsResponse response) {
    return new SyncTimes(
        response.unknownTaggedFields().stream()
            .filter(it -> it.tag() == TAG)
            .flatMap(it -> StandardCharsets.UTF_8.decode(it.bytes().slice()).toString().lines())
            .map(line -> line.split(" ", 4))
            .filter(it -> it.length == 4 && it[1].matches("\\d{1,15}"))
            .map(it -> new Directory(it[0], Long.parseLong(it[1]), it[2].equals("true"), it[3]))
            .toList());
  }
}
