package io.barnabas.console.history;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.zip.DataFormatException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The table of {@link LagBlock}s. Groups are hashed to slots, and a sample appends one block per
 * slot. Compaction merges a slot's blocks into one per window of their {@link Tier}.
 *
 * <p>A block is never updated, and a point that is stored twice counts once. So several nodes can
 * share the table, and interrupted work can be repeated.
 */
final class LagStore {
  static final long MAX_BYTES = 128_000_000;

  private static final Logger log = LoggerFactory.getLogger(LagStore.class);
  static final long KEPT_MS = TimeUnit.DAYS.toMillis(7);
  private static final int SLOTS = 32;

  /**
   * 0.6.0 and 0.7.0 kept the rows that they converted, and left an empty block here at their end.
   */
  private static final int MARK_SLOT = -1;

  private static final String BY_KEY =
      " where end_ms = ? and slot = ? and window_ms = ? and bytes = ? and id = ?";

  private final Connection database;
  private final String table;
  private final LagBlockWriter writer = new LagBlockWriter();
  private boolean hasWarnedOfSize;

  /** The primary key. It includes the size, so that compaction is planned from the index alone. */
  private record Key(long endMs, int slot, long windowMs, int bytes, long id) {
    void bind(PreparedStatement statement) throws SQLException {
      statement.setLong(1, endMs);
      statement.setInt(2, slot);
      statement.setLong(3, windowMs);
      statement.setInt(4, bytes);
      statement.setLong(5, id);
    }
  }

  private record Window(Tier tier, long endMs, int slot) {}

  private interface Transaction {
    /** Returns false to roll back. */
    boolean run() throws SQLException;
  }

  LagStore(Connection database, Tables tables) {
    this.database = database;
    this.table = tables.blocks();
  }

  private static int slotOf(String group) {
    // The low bits of a string's hash are similar for numbered names.
    return ((group.hashCode() * 0x9e3779b9) >>> 16) % SLOTS;
  }

  /** Stores samples of one window, in one transaction. */
  void append(Tier tier, long endMs, List<LagSampleFilter.Sample> samples) throws SQLException {
    Map<Integer, NavigableMap<String, List<LagSampleFilter.Sample>>> slots = new TreeMap<>();
    for (LagSampleFilter.Sample sample : samples) {
      String group = History.cut(sample.group().id());
      slots
          .computeIfAbsent(slotOf(group), _ -> new TreeMap<>())
          .computeIfAbsent(group, _ -> new ArrayList<>(1))
          .add(sample);
    }
    transact(
        () -> {
          for (var groups : slots.values()) {
            insert(
                tier,
                endMs,
                groups.navigableKeySet(),
                it -> pointsOf(groups.getOrDefault(it, List.of())));
          }
          return true;
        });
  }

  private static List<LagPoint> pointsOf(List<LagSampleFilter.Sample> samples) {
    List<LagPoint> points = new ArrayList<>(samples.size());
    samples.forEach(it -> points.add(it.point()));
    points.sort(Comparator.comparingLong(LagPoint::atMs));
    return points;
  }

  private void insert(
      Tier tier, long endMs, SortedSet<String> groups, Function<String, List<LagPoint>> pointsOf)
      throws SQLException {
    byte[] block = writer.write(tier, endMs, groups, pointsOf);
    long id = ThreadLocalRandom.current().nextLong();
    try (PreparedStatement insert =
        database.prepareStatement("insert into " + table + " values (?, ?, ?, ?, ?, ?)")) {
      new Key(endMs, slotOf(groups.first()), tier.windowMs, block.length, id).bind(insert);
      insert.setBytes(6, block);
      insert.executeUpdate();
    }
  }

  boolean isConverted(long endMs) throws SQLException {
    return keys().stream().anyMatch(it -> it.slot() == MARK_SLOT && it.endMs() == endMs);
  }

  /** Returns a group's points in no order, from the blocks that end at {@code sinceMs} or later. */
  List<LagPoint> read(String group, long sinceMs) throws SQLException {
    List<LagPoint> points = new ArrayList<>();
    try (PreparedStatement select =
        database.prepareStatement(
            "select end_ms, points from " + table + " where end_ms >= ? and slot = ?")) {
      select.setLong(1, sinceMs);
      select.setInt(2, slotOf(group));
      ResultSet rows = select.executeQuery();
      while (rows.next()) {
        blockOf(rows).ifPresent(it -> it.read(group, points));
      }
    }
    return points;
  }

  private static Optional<LagBlock> blockOf(ResultSet row) throws SQLException {
    long endMs = row.getLong(1);
    try {
      return Optional.of(new LagBlock(endMs, row.getBytes(2)));
    } catch (DataFormatException e) {
      log.warn(
          "Skipping a corrupt block of the lag history; some groups lack samples before {}: {}",
          Instant.ofEpochMilli(endMs),
          e.getMessage());
      return Optional.empty();
    }
  }

  /** Merges blocks that have aged into a coarser tier, and enforces the limits of age and size. */
  void compact(long nowMs, long maxBytes) throws SQLException {
    Map<Window, List<Key>> windows = new LinkedHashMap<>();
    for (Key key : keys()) {
      Tier tier = Tier.of(key.endMs(), nowMs);
      if (tier != Tier.SAMPLE && key.slot() != MARK_SLOT && key.endMs() >= nowMs - KEPT_MS) {
        Window window = new Window(tier, tier.windowEndMs(key.endMs()), key.slot());
        windows.computeIfAbsent(window, _ -> new ArrayList<>(1)).add(key);
      }
    }
    for (Map.Entry<Window, List<Key>> window : windows.entrySet()) {
      Tier tier = window.getKey().tier();
      List<Key> keys = window.getValue();
      if (keys.size() > 1 || keys.getFirst().windowMs() < tier.windowMs) {
        transact(() -> merge(tier, keys));
      }
    }
    expire(nowMs - KEPT_MS, maxBytes);
  }

  /** Oldest first. Nodes lock rows in this order, which rules out deadlocks. */
  private List<Key> keys() throws SQLException {
    List<Key> keys = new ArrayList<>();
    try (PreparedStatement select =
            database.prepareStatement(
                "select %s from %s order by %1$s".formatted(Tables.BLOCK_KEY, table));
        ResultSet row = select.executeQuery()) {
      while (row.next()) {
        keys.add(
            new Key(row.getLong(1), row.getInt(2), row.getLong(3), row.getInt(4), row.getLong(5)));
      }
    }
    return keys;
  }

  /** Returns false if another node has merged one of the blocks. */
  private boolean merge(Tier tier, List<Key> keys) throws SQLException {
    List<LagBlock> blocks = new ArrayList<>();
    try (PreparedStatement select =
        database.prepareStatement("select end_ms, points from " + table + BY_KEY)) {
      for (Key key : keys) {
        key.bind(select);
        try (ResultSet row = select.executeQuery()) {
          if (row.next()) {
            blockOf(row).ifPresent(blocks::add);
          }
        }
        if (!delete(key)) {
          return false;
        }
      }
    }
    SortedSet<String> groups = new TreeSet<>();
    blocks.forEach(it -> groups.addAll(it.groups()));
    if (!groups.isEmpty()) {
      insert(tier, keys.getLast().endMs(), groups, group -> merged(blocks, group));
    }
    return true;
  }

  private static List<LagPoint> merged(List<LagBlock> blocks, String group) {
    List<LagPoint> points = new ArrayList<>();
    blocks.forEach(it -> it.read(group, points));
    SortedSet<LagPoint> distinct = new TreeSet<>(Comparator.comparingLong(LagPoint::atMs));
    distinct.addAll(points);
    return new ArrayList<>(distinct);
  }

  /** Deletes row by row, because H2 holds the rows of a statement in memory. */
  private void expire(long beforeMs, long maxBytes) throws SQLException {
    List<Key> keys = keys();
    long bytes = keys.stream().mapToLong(Key::bytes).sum();
    for (Key key : keys) {
      boolean isExpired = key.endMs() < beforeMs;
      if (!isExpired && bytes <= maxBytes) {
        return;
      }
      if (!isExpired && !hasWarnedOfSize) {
        hasWarnedOfSize = true;
        log.warn(
            "The lag history has reached its limit of {} MB, so it lasts less than a week. To extend"
                + " it, delete unused groups, or their offsets in topics that they no longer read.",
            maxBytes / 1_000_000);
      }
      boolean _ = delete(key);
      bytes -= key.bytes();
    }
  }

  private boolean delete(Key key) throws SQLException {
    try (PreparedStatement delete = database.prepareStatement("delete from " + table + BY_KEY)) {
      key.bind(delete);
      return delete.executeUpdate() > 0;
    }
  }

  private void transact(Transaction transaction) throws SQLException {
    database.setAutoCommit(false);
    // As a resource, a failed rollback does not hide the failure that caused it.
    try (Rollback _ = this::rollBack) {
      if (transaction.run()) {
        database.commit();
      }
    }
  }

  private void rollBack() throws SQLException {
    database.rollback();
    database.setAutoCommit(true);
  }

  private interface Rollback extends AutoCloseable {
    @Override
    void close() throws SQLException;
  }
}
