package io.barnabas.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pins the lag history of 0.6.0. Nodes of several releases can share the table, so it must never
 * change. No two fields have the same value.
 */
class ReleasedLagBlocksTest {
  private static final String TABLE =
      "create table lag_block (end_ms bigint not null, slot int not null, window_ms bigint not null,"
          + " bytes int not null, id bigint not null, points bytea not null,"
          + " primary key (end_ms, slot, window_ms, bytes, id))";

  private static final long END_MS = 9_000;

  /** The second point has the layout of the first. The third has the sum of a topic. */
  private static final List<LagPoint> OF_MAIL =
      List.of(
          new LagPoint(1_000, List.of(topic("a", 2_000, 3, 4, 5, 300), topic("b", 6, 7, 8))),
          new LagPoint(2_000, List.of(topic("a", 9_000, 3, 10, 5, 11), topic("b", 12, 7, 13))),
          new LagPoint(END_MS, List.of(topic("a", 14_000, -1, 15))));

  private static final Map<String, List<LagPoint>> GROUPS =
      Map.of("mail", OF_MAIL, "é", List.of(new LagPoint(8_999, List.of(topic("c", 16, 17, 18)))));

  private static final String CONTENT =
      """
      04 6d61696c 00000024
        817d 02 0161 02 04 06 0162 01 08  d00f 04 ac02 06 08
        b06d  a846 0a 0b 0c 0d
        01 01 0161 01 00  b06d 0f
      02 c3a9 00000008
        03 01 0163 01 12  10 12
      """;

  /** {@link #CONTENT} as 0.6.0 compressed it. Another zlib may choose other bytes. */
  private static final String BLOCK =
      """
      0000003c780163c94dcccc6160605069ac65624c646261634c62e4b8c0cfb286898d6343ee0a372e6e1e5e46
      46c64446860db9fc4c875702957230333226330a09080100723a0b22
      """;

  @TempDir Path folder;

  @Test
  void theContentOfABlock() throws DataFormatException {
    byte[] block =
        new LagBlockWriter()
            .write(Tier.RECENT, END_MS, new TreeSet<>(GROUPS.keySet()), GROUPS::get);

    assertThat(inflated(block)).isEqualTo(bytes(CONTENT));
    assertThat(inflated(bytes(BLOCK))).isEqualTo(bytes(CONTENT));
  }

  @Test
  void aStoredBlockIsRead() throws SQLException {
    execute(
        TABLE,
        "insert into lag_block values (9000, 3, 300000, %d, -2, X'%s')"
            .formatted(bytes(BLOCK).length, HexFormat.of().formatHex(bytes(BLOCK))));

    try (History history = History.open(address())) {
      History.Series series = history.of("mail", 0, _ -> true);
      assertThat(series.times()).containsExactly(1L, 2L, 9L);
      assertThat(series.seconds()).containsExactly(2.0, 9.0, 14.0);
      assertThat(series.partitions())
          .isEqualTo(
              Map.of(
                  "a-3", List.of(4L, 10L, 0L),
                  "a-5", List.of(300L, 11L, 0L),
                  "b-7", List.of(8L, 13L, 0L),
                  "a", List.of(0L, 0L, 15L)));
    }
  }

  @Test
  void aSampleIsStoredInTheSlotOfItsGroup() throws SQLException {
    execute(TABLE);
    try (History history = History.open(address())) {
      history.add(
          END_MS, Stream.of("mail", "é", "group-1").map(ReleasedLagBlocksTest::group).toList());
    }

    assertThat(keys()).containsExactlyInAnyOrder("9000 3 1", "9000 29 1", "9000 0 1");
  }

  @Test
  void theWindowsOfTheTiers() {
    assertThat(Tier.values())
        .extracting(it -> it.windowMs)
        .containsExactly(1L, 300_000L, 3_600_000L, 21_600_000L);
  }

  @Test
  void anEmptyBlockMarksTheRowsOfEarlierReleasesAsConverted() throws SQLException {
    ReleasedTables.fill(address());
    execute(TABLE, "insert into lag_block values (10000, -1, 1, 0, 2, X'')");

    try (History history = History.open(address())) {
      assertThat(history.of("old", 0, _ -> true).times()).isEmpty();
    }
    assertThat(keys()).containsExactly("10000 -1 1");
  }

  @Test
  void theTableOfAClusterThatSharesItsDatabase() {
    assertThat(new Tables("prefix_", false).blocks()).isEqualTo("prefix_lag_block");
  }

  /** Takes pairs of a partition and its lag. */
  private static LagPoint.Topic topic(String name, long lagMs, int... pairs) {
    int[] partitions = new int[pairs.length / 2];
    long[] messages = new long[partitions.length];
    for (int i = 0; i < partitions.length; i++) {
      partitions[i] = pairs[2 * i];
      messages[i] = pairs[2 * i + 1];
    }
    return new LagPoint.Topic(name, partitions, messages, lagMs);
  }

  private static GroupLag group(String id) {
    var partition = new PartitionLag("a", 0, 0, 2, 2, 3, null);
    return new GroupLag(id, "Stable", "classic", List.of(), List.of(partition));
  }

  private HistoryAddress address() {
    return new HistoryAddress("", folder, folder.resolve("console"));
  }

  private void execute(String... statements) throws SQLException {
    try (Connection database = address().connect();
        Statement sql = database.createStatement()) {
      for (String statement : statements) {
        sql.execute(statement);
      }
    }
  }

  /** The end, slot and window of each block. */
  private List<String> keys() throws SQLException {
    List<String> keys = new ArrayList<>();
    try (Connection database = address().connect();
        Statement sql = database.createStatement();
        ResultSet row = sql.executeQuery("select end_ms, slot, window_ms from lag_block")) {
      while (row.next()) {
        keys.add(row.getLong(1) + " " + row.getInt(2) + " " + row.getLong(3));
      }
    }
    return keys;
  }

  private static byte[] inflated(byte[] block) throws DataFormatException {
    ByteBuffer stored = ByteBuffer.wrap(block);
    byte[] content = new byte[stored.getInt()];
    try (Inflater inflater = new Inflater()) {
      inflater.setInput(stored);
      assertThat(inflater.inflate(content)).isEqualTo(content.length);
      assertThat(inflater.finished()).isTrue();
    }
    return content;
  }

  private static byte[] bytes(String hex) {
    return HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
  }
}
