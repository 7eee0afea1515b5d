package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.SavedLog;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestorePointsTest {
  private static final SavedLog.Key KEY = new SavedLog.Key("t", new Uuid(1, 2), 3);
  private static final long LAG_MS = 100;

  private final BackedUpNode node = new BackedUpNode();
  private final List<String> notes = new ArrayList<>();

  private static RestorePoint point(long timeMs, long endOffset, String... gaps) {
    var log =
        new SavedLog(
            4,
            5,
            endOffset,
            new SavedLog.Merged(new Attempt(7, 8), 9, 10),
            List.of(new SavedLog.Piece(new Attempt(11, 12), 13, 14, 15, 16)),
            List.of(17L));
    return new RestorePoint(
        new RestorePoint.Name(1, timeMs, timeMs, gaps.length == 0, false, 0),
        new Attempt(18, 19),
        Map.of(KEY, log),
        List.of(gaps));
  }

  private long choose(Long atMs, boolean allowsGaps, RestorePoint... added) {
    Stream.of(added).forEach(it -> node.await(it.write(node.store())));
    var choice =
        new RestorePoints.Choice(Optional.ofNullable(atMs).map(Instant::ofEpochMilli), allowsGaps);
    return node.await(
            RestorePoints.list(node.store())
                .thenCompose(it -> it.choose(choice, LAG_MS, notes::add)))
        .name()
        .timeMs();
  }

  /**
   * Point 3 may be based on an expired duplicate of point 2, and may therefore need older objects.
   */
  @Test
  void expiryReadsTheSuccessorOfTheFirstKeptPoint() {
    var names = Stream.of(2, 3, 4, 5).map(it -> point(it, 6).name()).toList();
    assertThat(new RestorePoints(node.store(), names).landmarks())
        .extracting(RestorePoint.Name::number)
        .containsExactly(2L, 3L, 5L);
  }

  @Test
  void aPointKeepsItsKeyAndBytes() {
    RestorePoint point = point(20, 6, "gap");
    String body =
        """
        0000000000000012 0000000000000013 00000001 0003676170 00000001
        000174 0000000000000001 0000000000000002 00000003
        0000000000000004 0000000000000005 0000000000000006
        0000000000000007 0000000000000008 0000000000000009 000000000000000a
        00000001 000000000000000b 000000000000000c 0000000d 0000000e 0000000f 0000000000000010
        00000001 0000000000000011
        """;

    assertThat(point.name().key())
        .isEqualTo("backup/points/00000000000000000001-00000000000000000020-20-partial");
    assertThat(Frame.read("", point.encode()))
        .isEqualTo(ByteBuffer.wrap(HexFormat.of().parseHex(body.replaceAll("\\s", ""))));
    assertThat(RestorePoint.decode(point.name(), point.encode())).isEqualTo(point);
  }

  @Test
  void theOperatorChoosesBetweenAnOldCompletePointAndAPartialOneWithMore() {
    assertThatThrownBy(() -> choose(null, false, point(10, 6, "u-0")))
        .hasMessageContainingAll("u-0", "no earlier complete point");
    assertThat(choose(null, false, point(20, 6), point(20 + LAG_MS, 7, "u-0"))).isEqualTo(20);
    assertThatThrownBy(() -> choose(null, false, point(500, 7, "u-0")))
        .hasMessageContainingAll("u-0", "--allow-gaps", "--at 1970-01-01T00:00:00.020Z");
    assertThat(choose(null, true)).isEqualTo(500);
    assertThat(choose(20L, false)).isEqualTo(20);
    assertThat(notes).isEmpty();
  }

  @Test
  void theTimeOfAPartialPointNeverGivesAnotherPoint() {
    assertThatThrownBy(() -> choose(30L, false, point(20, 6), point(30, 7, "u-0")))
        .hasMessageContainingAll("u-0", "--allow-gaps", "--at 1970-01-01T00:00:00.020Z");
    assertThat(choose(30L, true)).isEqualTo(30);
    assertThat(choose(31L, false)).isEqualTo(20);
  }

  /** Writes points given as {@code timestamp:uploadTime} in seconds, and numbers them from 1. */
  private RestorePoints listing(String points) {
    List<RestorePoint.Name> names = new ArrayList<>();
    for (String it : points.split(" ", -1)) {
      long[] seconds = Stream.of(it.split(":")).mapToLong(Long::parseLong).toArray();
      var name =
          new RestorePoint.Name(
              1, names.size() + 1, 1000 * seconds[0], true, false, 1000 * seconds[1]);
      node.await(
          new RestorePoint(name, new Attempt(1, 1), Map.of(), List.of()).write(node.store()));
      names.add(name);
    }
    return new RestorePoints(node.store(), names);
  }

  private long numberOf(RestorePoints points, RestorePoints.Choice choice) {
    return node.await(points.choose(choice, LAG_MS, notes::add)).name().number();
  }

  private static RestorePoints.Choice atSecond(long second) {
    return new RestorePoints.Choice(Optional.of(Instant.ofEpochSecond(second)), false);
  }

  private static RestorePoints.Choice withId(String id) {
    return new RestorePoints.Choice(Optional.empty(), Optional.of(id), false);
  }

  /**
   * Covers timestamps as 0.4.0 wrote them, and a store in a local folder whose clock jumped with
   * the broker's.
   */
  @ParameterizedTest
  @CsvSource({
    "5000:5000 5010:5010 1420:5020 5030:5030, 5015, 2",
    "5000:5000 5010:5010 1420:1420 5030:5030, 5015, 2",
    "5000:5000 8610:5010 5020:5020 5030:5030, 5025, 3",
    "5000:5000 8610:8610 8611:5020 8612:5030, 5025, 3",
    "5000:1400 5010:1410 5020:1420, 5015, 2",
    "5000:9000 5010:9000 5020:9000, 5015, 2"
  })
  void misdatedPointsAreFoundByIdAndTimeAndHideNoOther(String points, long second, long number) {
    RestorePoints all = listing(points);

    for (RestorePoint.Name it : all.names()) {
      assertThat(RestorePoint.Name.isId(it.id())).isTrue();
      assertThat(numberOf(all, withId(it.id()))).isEqualTo(it.number());
      assertThat(numberOf(all, atSecond(it.timeMs() / 1000))).isEqualTo(it.number());
    }
    assertThat(numberOf(all, atSecond(second))).isEqualTo(number);
  }

  @Test
  void anUnknownIdAndATimeThatACopiedBucketCannotPlaceAreRefused() {
    RestorePoints all = listing("5000:9000 5010:9000 1420:9000");

    assertThatThrownBy(() -> numberOf(all, atSecond(5005)))
        .hasMessageContaining("an id from --list");
    assertThatThrownBy(() -> numberOf(all, withId("1-9-0000")))
        .hasMessageContainingAll("no restore point 1-9-0000", "--list");
  }

  @Test
  void partialPointsThatHaveNothingNewAreOnlyNamed() {
    assertThat(choose(null, false, point(20, 6), point(500, 6, "t-3"))).isEqualTo(20);
    assertThat(notes).singleElement().asString().contains("t-3");
  }

  /** Each point is {@code generation:timestamp:uploadTime:state}, where state c means complete. */
  @ParameterizedTest
  @CsvSource({
    "1:0:0:c 1:50:50:c 1:150:150:c 1:200:200:c, 1",
    "1:0:0:c 1:10:10:c 1:50:50:p 1:200:200:p, 2",
    "1:0:0:p 1:50:50:p 1:200:200:p, 1",
    "1:0:0:c 1:50:50:c 2:150:150:c 2:200:200:c, 0",
    "1:0:0:c 2:50:50:p 2:200:200:p, 1",
    "1:0:150:c 1:10:160:c 1:200:170:c, 0",
    "1:150:0:c 1:160:10:c 1:200:200:c, 0"
  })
  void theWindowGoesByBothClocksAndBeginsAnewWithARestore(String points, int firstKept) {
    List<RestorePoint.Name> names =
        Stream.of(points.split(" "))
            .map(it -> it.split(":"))
            .map(
                it ->
                    new RestorePoint.Name(
                        Long.parseLong(it[0]),
                        0,
                        Long.parseLong(it[1]),
                        it[3].equals("c"),
                        false,
                        Long.parseLong(it[2])))
            .toList();

    assertThat(RestorePointExpiry.firstKept(new RestorePoints(node.store(), names), 200, 100))
        .isEqualTo(firstKept);
  }
}
