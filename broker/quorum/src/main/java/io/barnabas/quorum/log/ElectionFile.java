package io.barnabas.quorum.log;

import io.barnabas.environment.Volume;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.store.ChecksummedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.server.common.KRaftVersion;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers the last election in Kafka's file {@code quorum-state}: whom this node voted for. */
public final class ElectionFile implements QuorumStateStore {
  private static final String NAME = "quorum-state";
  private static final Logger log = LoggerFactory.getLogger(ElectionFile.class);

  private final Volume volume;
  private final Path file;

  /** Written after the file, and before the node acts on what it says. */
  private final ChecksummedFile backup;

  /** What both files durably hold; null where that is not known. */
  private @Nullable ByteBuffer written;

  private long writes;

  public ElectionFile(Volume volume, Path folder) {
    this.volume = volume;
    this.file = folder.resolve(NAME);
    this.backup = new ChecksummedFile(volume, folder, NAME + ".backup");
  }

  /**
   * Restores a missing file from its backup.
   *
   * @param replacesCorrupt whether a corrupt one is moved aside and restored too
   */
  public void restore(boolean replacesCorrupt) throws IOException {
    Optional<ByteBuffer> saved = backup.read();
    if (saved.isEmpty()) {
      return;
    }
    if (replacesCorrupt
        && volume.exists(file)
        && ElectionJson.decode(volume.readFully(file)).isEmpty()) {
      volume.move(file, file.resolveSibling(NAME + ".corrupt"));
    }
    if (!volume.exists(file)) {
      log.error("{} was corrupt or missing, and is restored from {}", file, backup.name());
      volume.replace(file, saved.get());
    }
  }

  @Override
  public Optional<ElectionState> readElectionState() {
    try {
      if (!volume.exists(file)) {
        return Optional.empty();
      }
      Optional<ElectionState> state = ElectionJson.decode(volume.readFully(file));
      if (state.isEmpty()) {
        String advice =
            backup.read().isPresent()
                ? ". Move it away to have it restored from " + backup.name()
                : "";
        throw new MetadataStoreException(
            "%s is corrupt: without it, this controller might vote twice%s"
                .formatted(file, advice));
      }
      return state;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void writeElectionState(ElectionState state, KRaftVersion version) {
    ByteBuffer json = ElectionJson.encode(state, version.quorumStateVersion());
    if (json.equals(written)) {
      return; // a pre-vote changes nothing
    }
    try {
      written = null;
      volume.replace(file, json.duplicate());
      backup.write(json);
      written = json;
      writes++;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** How often the state was written. */
  public long writes() {
    return writes;
  }

  @Override
  public Path path() {
    return file;
  }

  @Override
  public void clear() {
    written = null;
    try {
      volume.delete(file.resolveSibling(backup.name()));
      volume.delete(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
