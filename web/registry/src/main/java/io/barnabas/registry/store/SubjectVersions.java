package io.barnabas.registry.store;

import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.SchemaText;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of one subject, by number and by the hashes under which a lookup finds them.
 * Soft-deleted versions are kept apart, so that a search for live ones does not pass them.
 */
final class SubjectVersions {
  /** Most subjects have few versions, and an index would take a third of their heap. */
  private static final int MAX_UNINDEXED = 8;

  /** The bucket of the versions whose {@link ParsedSchema#matchHashes} are needed but unknown. */
  private static final int UNHASHED = 0;

  private static final int[] NO_HASHES = {};

  /** The bits of a bucket that replace the lowest bits of a hash. */
  private static final int DELETED_BIT = 1;

  private static final int HASHED_BIT = 2;

  private static final class Entry {
    final StoredVersion version;
    final long timestampMs;
    int @Nullable [] matchHashes;

    Entry(StoredVersion version, long timestampMs) {
      this.version = version;
      this.timestampMs = timestampMs;
      this.matchHashes = version.needsMatchHashes() ? null : NO_HASHES;
    }

    /** A key is a bucket in the high half, and the version in the low half. */
    List<Long> keys() {
      int normalHash = version.normalHash();
      return Stream.of(
              IntStream.of(bucketOf(version.content().text().hashCode())),
              normalHash == 0
                  ? IntStream.empty()
                  : IntStream.of(bucketOf(hashOf(normalHash, version.qualifiedText()))),
              matchHashes == null
                  ? IntStream.of(UNHASHED)
                  : IntStream.of(matchHashes).map(SubjectVersions::bucketOf))
          .flatMapToInt(it -> it)
          .mapToObj(it -> key(it | (version.isDeleted() ? DELETED_BIT : 0), version.version()))
          .toList();
    }
  }

  private final NavigableMap<Integer, Entry> live = new TreeMap<>();
  private final NavigableMap<Integer, Entry> deleted = new TreeMap<>();
  private @Nullable NavigableMap<Long, Entry> byHash;

  /** The hash of a version whose record has a {@link StoredVersion#normalHash}. */
  static int hashOf(int normalHash, SchemaText qualified) {
    return normalHash + Set.copyOf(qualified.references()).hashCode();
  }

  private static int bucketOf(int hash) {
    return (Integer.rotateLeft(hash, 2) & ~DELETED_BIT) | HASHED_BIT;
  }

  private static long key(int bucket, int version) {
    return ((long) bucket << Integer.SIZE) | Integer.toUnsignedLong(version);
  }

  /** Adds a version whose number is not taken. */
  void add(StoredVersion version, long timestampMs) {
    Entry entry = new Entry(version, timestampMs);
    (version.isLive() ? live : deleted).put(version.version(), entry);
    if (byHash == null && size() > MAX_UNINDEXED) {
      byHash = new TreeMap<>();
      entries(true).forEach(this::index);
    } else {
      index(entry);
    }
  }

  private void index(Entry entry) {
    if (byHash != null) {
      for (Long key : entry.keys()) {
        byHash.put(key, entry);
      }
    }
  }

  private void unindex(Entry entry) {
    if (byHash != null) {
      entry.keys().forEach(byHash::remove);
    }
  }

  private Stream<Entry> entries(boolean withDeleted) {
    return Stream.concat(
        live.values().stream(), withDeleted ? deleted.values().stream() : Stream.empty());
  }

  Optional<StoredVersion> remove(int number) {
    Optional<Entry> found = entry(number);
    live.remove(number);
    deleted.remove(number);
    found.ifPresent(this::unindex);
    return found.map(it -> it.version);
  }

  private Optional<Entry> entry(int number) {
    return Optional.ofNullable(live.getOrDefault(number, deleted.get(number)));
  }

  Optional<StoredVersion> get(int number) {
    return entry(number).map(it -> it.version);
  }

  long timestampMs(int number) {
    return entry(number).map(it -> it.timestampMs).orElse(-1L);
  }

  int size() {
    return live.size() + deleted.size();
  }

  /** In ascending order. */
  List<StoredVersion> all() {
    return newestFirst(entries(true)).reversed();
  }

  /** The newest version whose number is not above the given one. */
  Optional<StoredVersion> floor(int number, boolean withDeleted) {
    return Stream.of(live.floorEntry(number), withDeleted ? deleted.floorEntry(number) : null)
        .filter(Objects::nonNull)
        .max(Map.Entry.comparingByKey())
        .map(it -> it.getValue().version);
  }

  /** The versions that may have one of the hashes, newest first. */
  List<StoredVersion> withHash(int[] hashes, boolean withDeleted) {
    return newestFirst(
        byHash == null
            ? entries(withDeleted)
            : in(byHash, IntStream.of(hashes).map(SubjectVersions::bucketOf), withDeleted));
  }

  /** The versions that {@link #withHash} may miss until their match hashes are noted. */
  List<StoredVersion> unhashed(boolean withDeleted) {
    return byHash == null
        ? List.of()
        : newestFirst(in(byHash, IntStream.of(UNHASHED), withDeleted));
  }

  private static Stream<Entry> in(
      NavigableMap<Long, Entry> index, IntStream buckets, boolean withDeleted) {
    int lastBit = withDeleted ? DELETED_BIT : 0;
    return buckets
        .mapToObj(it -> index.subMap(key(it, 0), true, key(it | lastBit, -1), true))
        .flatMap(it -> it.values().stream())
        .distinct();
  }

  private static List<StoredVersion> newestFirst(Stream<Entry> entries) {
    return entries
        .map(it -> it.version)
        .sorted(Comparator.comparingInt(StoredVersion::version).reversed())
        .toList();
  }

  /** Does nothing if the version was replaced while it was parsed. */
  void noteMatchHashes(StoredVersion version, int[] hashes) {
    entry(version.version())
        .filter(it -> it.version.equals(version))
        .ifPresent(
            entry -> {
              unindex(entry);
              entry.matchHashes = hashes;
              index(entry);
            });
  }
}
