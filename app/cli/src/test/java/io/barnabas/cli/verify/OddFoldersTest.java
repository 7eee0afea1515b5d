package io.barnabas.cli.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.environment.real.DiskThreads;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.real.ThreadShard;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.journal.JournalSpan;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.segment.TransactionIndex;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies and salvages log directories after crashes and corruption. */
class OddFoldersTest {
  private static final Uuid ID = new Uuid(1, 2);
  private static final long PRODUCER = 7;

  @TempDir Path data;
  private SegmentPaths first;
  private Path metadata;

  @BeforeEach
  void format() throws IOException {
    Files.writeString(data.resolve("meta.properties"), "version=1\ncluster.id=c\nnode.id=1\n");
    first = new SegmentPaths(Files.createDirectory(data.resolve("t-0")), 0);
    metadata = first.folder().resolve(PartitionMetadata.FILE_NAME);
    write(metadata, new PartitionMetadata(ID).encode());
  }

  private static void write(Path file, ByteBuffer... parts) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(1 << 16);
    List.of(parts).forEach(all::put);
    new NioVolume().replace(file, all.flip());
  }

  private void closedAt(long offset) throws IOException {
    Files.writeString(data.resolve(".kafka_cleanshutdown"), "");
    checkpoint("recovery-point-offset-checkpoint", offset);
  }

  private void checkpoint(String name, long offset) throws IOException {
    Files.writeString(data.resolve(name), "0\n1\nt 0 " + offset + "\n");
  }

  private static ByteBuffer at(long offset, ByteBuffer batch) {
    RecordBatch.at(batch, 0).assignOffset(offset);
    return batch;
  }

  private static ByteBuffer batch(long offset) {
    return at(offset, new RecordBatchBuilder().add(1, null, UTF_8.encode("v" + offset)).build());
  }

  private static ByteBuffer transactional(long offset, int sequence) {
    RecordBatchBuilder builder = new RecordBatchBuilder().producer(PRODUCER, (short) 3, sequence);
    return at(offset, builder.transactional().add(1, null, UTF_8.encode("v")).build());
  }

  private static ByteBuffer marker(long offset, boolean committed) {
    return at(offset, new EndTransactionMarker(committed, 1).toBatch(PRODUCER, (short) 3, 1));
  }

  private static ByteBuffer corrupt(ByteBuffer batch) {
    return batch.put(batch.limit() - 2, (byte) 99);
  }

  private void journal(long offset) {
    journal(new JournalSpan(0, offset, offset + 1, offset, 0), List.of(batch(offset)));
  }

  private void syncMark(long offset) {
    journal(new JournalSpan(0, offset, offset, offset, 0), List.of());
  }

  private void journal(JournalSpan span, List<ByteBuffer> batches) {
    try (DiskThreads disks = new DiskThreads(new NioVolume(), 1);
        ThreadShard shard = new ThreadShard(0, disks)) {
      JournalKey key = new JournalKey(ID, "t", 0);
      CompletableFuture.supplyAsync(() -> LogDirectory.open(shard, data), shard)
          .thenCompose(opening -> opening)
          .thenCompose(directory -> directory.close().thenApply(_ -> directory))
          .thenComposeAsync(it -> it.openJournal(shard, new JournalTerms(1 << 20, 2)), shard)
          .thenComposeAsync(it -> it.append(shard, key, span, batches), shard)
          .join();
    }
  }

  private ToolRun verify() {
    return ToolRun.of(VerifyCommand::new, data.toString());
  }

  private ToolRun salvage() {
    return ToolRun.of(VerifyCommand::new, "--salvage", data.toString());
  }

  /** Each batch of the first segment as its offset and its kind. */
  private List<String> batches() throws IOException {
    List<String> found = new ArrayList<>();
    for (RecordBatch batch :
        RecordBatches.whole(ByteBuffer.wrap(Files.readAllBytes(first.log())))) {
      String kind = batch.recordCount() == 0 ? "empty" : "data";
      if (batch.isControl()) {
        kind = EndTransactionMarker.in(batch).committed() ? "commit" : "abort";
      }
      found.add(batch.baseOffset() + " " + kind);
    }
    return found;
  }

  @Test
  void aMissingPartitionFolderIsAProblem() throws IOException {
    closedAt(5);
    Files.delete(metadata);
    Files.delete(first.folder());

    assertThat(verify().out()).contains("t-0: the folder is missing", "Problems left: 1.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "empty", "zeroed", "garbled"})
  void theJournalIsFoundWithoutTheTopicId(String damage) throws IOException {
    write(first.log(), corrupt(batch(0)), batch(1));
    journal(2);
    checkpoint("replication-offset-checkpoint", 3);
    ByteBuffer content = new PartitionMetadata(ID).encode();
    switch (damage) {
      case "missing" -> Files.delete(metadata);
      case "empty" -> write(metadata);
      case "zeroed" -> write(metadata, ByteBuffer.allocate(content.limit()));
      default -> write(metadata, content.put(content.limit() - 5, (byte) 'x'));
    }

    assertThat(salvage().exitCode()).isZero();

    assertThat(batches()).containsExactly("0 empty", "1 data", "2 data");
    assertThat(metadata).content().endsWith(ID.toString());
  }

  @Test
  void aLostAbortMarkerDoesNotCommitItsRecords() throws IOException {
    write(
        first.log(),
        transactional(0, 0),
        corrupt(batch(1)),
        corrupt(marker(2, false)),
        corrupt(batch(3)),
        transactional(4, 1),
        marker(5, true));
    write(
        first.transactionIndex(),
        TransactionIndex.encode(List.of(new AbortedTransaction(PRODUCER, 0, 2, 3))));
    closedAt(6);

    assertThat(salvage().out()).contains("abort marker of producer 7 at offset 2 is restored");

    assertThat(batches())
        .containsExactly("0 data", "1 empty", "2 abort", "3 empty", "4 data", "5 commit");
    assertThat(verify().exitCode()).isZero();
  }

  @Test
  void aTransactionWhoseMarkerMayBeLostIsNamed() throws IOException {
    write(first.log(), transactional(0, 0), corrupt(marker(1, true)), batch(2));
    closedAt(3);

    assertThat(salvage().out()).contains("transaction of producer 7 from offset 0");
  }

  /** After a power loss, any subset of an unsynced write's blocks may survive. */
  @Test
  void aTornWriteBehindTheSyncMarkIsNoLoss() throws IOException {
    write(first.log(), batch(0), corrupt(batch(1)), batch(2));
    syncMark(1);

    assertThat(verify().out()).doesNotContain("lost");
    assertThat(verify().exitCode()).isZero();
  }

  @Test
  void corruptionBelowTheSyncMarkIsALoss() throws IOException {
    write(first.log(), batch(0), corrupt(batch(1)), batch(2));
    syncMark(3);

    assertThat(salvage().out()).contains("offsets 1 to 1 are lost");
    assertThat(batches()).containsExactly("0 data", "1 empty", "2 data");
  }

  @Test
  void aRaisedLastOffsetIsFound() throws IOException {
    write(first.log(), batch(0), batch(1), at(66, batch(2)));
    closedAt(3);

    assertThat(verify().out()).contains("offsets 2 to 2 are lost");
    assertThat(salvage().exitCode()).isZero();
    assertThat(batches()).containsExactly("0 data", "1 data", "2 empty");
  }

  @Test
  void anInterruptedCompactionIsNotTakenForALoss() throws IOException {
    Path swap = Path.of(first.log() + ".swap");
    write(swap, batch(1));
    write(new SegmentPaths(first.folder(), 2).log(), batch(2));
    Files.writeString(first.folder().resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");

    ToolRun run = salvage();

    assertThat(run.out()).contains("start and stop the broker").doesNotContain("lost");
    assertThat(run.exitCode()).isOne();
    assertThat(swap).exists();
  }

  @Test
  void aCorruptMetadataSnapshotIsAProblem() throws IOException {
    Path folder = Files.createDirectory(data.resolve("__cluster_metadata-0"));
    write(folder.resolve("00000000000000000005-0000000001.checkpoint"), corrupt(batch(0)));

    ToolRun run = verify();

    assertThat(run.out()).contains("00000000000000000005-0000000001.checkpoint");
    assertThat(run.exitCode()).isOne();
  }
}
