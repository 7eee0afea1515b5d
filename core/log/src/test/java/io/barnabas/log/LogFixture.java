package io.barnabas.log;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Tasks;
import io.barnabas.log.directory.Inventory;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.partition.Scrubber;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.segment.TailMemory;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.CompressionType;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.TimestampType;
import io.barnabas.record.TransactionMarker;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** A log in a simulated machine, and batches to put into it. */
public final class LogFixture {
  public static final Path DATA = Path.of("/data");
  public static final LogIdentity IDENTITY =
      new LogIdentity(DATA.resolve("topic-0"), new TopicPartition("topic", 0), new Uuid(7, 9));
  public static final LogConfig CONFIG =
      LogConfig.DEFAULT.withMessages(
          new LogConfig.Messages(
              1 << 20, TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE, null));
  private static final long PATIENCE_NS = 60_000_000_000L;

  public final SimulatedWorld world;
  public final SimulatedVolume volume;
  public final boolean journaled;
  private final JournalTerms terms;
  private final long tailBytes;
  public SimulatedProcess process;
  private SimulatedProcess journalOwner;
  private LogDirectory directory;
  private Journal opened;
  private ShardJournal journal;

  public LogFixture(long seed) {
    this(seed, false);
  }

  /**
   * @param journaled whether logs are opened with {@code log.durability=journal}
   */
  public LogFixture(long seed, boolean journaled) {
    this(seed, journaled, new JournalTerms(64 << 10, 4), 256 << 10);
  }

  /**
   * @param tailBytes memory for the log's end
   */
  public LogFixture(long seed, boolean journaled, JournalTerms terms, long tailBytes) {
    this.journaled = journaled;
    this.terms = terms;
    this.tailBytes = tailBytes;
    world = new SimulatedWorld(seed);
    volume = world.newVolume(DATA);
    process = world.start(volume, 1);
  }

  /** By the seed, some or no writes bypass the journal. */
  public static LogFixture forModel(long seed, boolean journaled) {
    JournalTerms terms = new JournalTerms(64 << 10, 4, seed % 2 == 0 ? 100 : Long.MAX_VALUE);
    return new LogFixture(seed, journaled, terms, 256 << 10);
  }

  /** Segments of so many bytes, with an index entry for nearly every batch. */
  public static LogConfig segmentsOf(int bytes) {
    return CONFIG.withSegments(new LogConfig.Segments(bytes, Long.MAX_VALUE, 0, 100, 10 << 20));
  }

  public Shard shard() {
    return process.shards().getFirst();
  }

  public void startScrubber(PartitionLog log, long bytesPerSecond, long maxRestMs) {
    var logs = new Scrubber.ShardLogs(shard(), () -> List.of(log));
    new Scrubber(shard(), new Tasks(shard()), bytesPerSecond, maxRestMs, List.of(logs)).start();
  }

  public PartitionLog open(LogConfig config, StartPoint start) {
    return open(config, start, new LogListener() {});
  }

  public PartitionLog open(LogConfig config, StartPoint start, LogListener listener) {
    return await(opening(config, start, listener));
  }

  /** Opens another partition's log, with its config as given. */
  PartitionLog open(TopicPartition name, LogConfig config) {
    var identity = new LogIdentity(DATA.resolve(name.toString()), name, IDENTITY.topicId());
    return await(
        PartitionLog.open(
            shard(), identity, config, StartPoint.UNKNOWN, new LogListener() {}, journal()));
  }

  private CompletionStage<PartitionLog> opening(
      LogConfig config, StartPoint start, LogListener listener) {
    LogConfig.Flush flush = config.flush();
    LogConfig changed =
        config.withFlush(new LogConfig.Flush(flush.messages(), flush.ms(), journaled));
    return PartitionLog.open(shard(), IDENTITY, changed, start, listener, journal());
  }

  /** Stops the machine, and once more while the log is being recovered. */
  public PartitionLog crashTwice(PartitionLog log, long recoveringNs) {
    process.crash();
    process = world.start(volume, 1);
    StartPoint start = new StartPoint(log.logStartOffset(), log.recoveryPoint(), false);
    CompletionStage<PartitionLog> _ = opening(log.config(), start, new LogListener() {});
    world.runFor(recoveringNs);
    return crash(log);
  }

  /** Opened once in each process, as a broker does whatever {@code log.durability} is. */
  public ShardJournal journal() {
    if (journalOwner != process) {
      journalOwner = process;
      directory = await(LogDirectory.open(shard(), DATA));
      opened = await(directory.openJournal(shard(), terms));
      journal = ShardJournal.of(shard(), opened, new TailMemory(tailBytes));
    }
    return journal;
  }

  /** Shuts down cleanly, which deletes the journal, and opens again. */
  public PartitionLog restart(PartitionLog log) {
    shutDown(log);
    return open(log.config(), new StartPoint(log.logStartOffset(), log.recoveryPoint(), true));
  }

  void shutDown(PartitionLog log) {
    await(log.close());
    await(opened.close(shard()));
    directory.noteClosed(List.of(Inventory.Folder.of(log, false)));
    await(directory.markCleanShutdown());
    process.kill();
    process = world.start(volume, 1);
  }

  /** Stops the machine and opens what is left. */
  public PartitionLog crash(PartitionLog log) {
    process.crash();
    process = world.start(volume, 1);
    return open(log.config(), new StartPoint(log.logStartOffset(), log.recoveryPoint(), false));
  }

  /** Lets time pass until the stage completes; what it fails with comes through. */
  public <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> future = stage.toCompletableFuture();
    if (!world.runUntil(future::isDone, PATIENCE_NS)) {
      throw new AssertionError("nothing came");
    }
    try {
      return future.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e;
    }
  }

  public AppendResult append(PartitionLog log, ByteBuffer batch) {
    AppendResult result = await(log.append(batch, 0, AppendOrigin.CLIENT));
    log.advanceHighWatermark(log.writtenOffset());
    return result;
  }

  /** What a consumer gets from an offset on. */
  public List<RecordBatch> read(PartitionLog log, long offset, int maxBytes) {
    return batches(await(log.readBytes(offset, maxBytes, log.highWatermark(), true)));
  }

  /** The values of all records from the log's start, read in pieces as a consumer does. */
  public List<String> readAll(PartitionLog log) {
    List<String> values = new ArrayList<>();
    long offset = log.logStartOffset();
    while (offset < log.highWatermark()) {
      List<RecordBatch> batches = read(log, offset, 1000);
      if (batches.isEmpty()) {
        throw new AssertionError("nothing at offset " + offset);
      }
      for (RecordBatch batch : batches) {
        values.addAll(values(batch));
        offset = batch.nextOffset();
      }
    }
    return values;
  }

  public static List<RecordBatch> batches(ByteBuffer bytes) {
    List<RecordBatch> batches = new ArrayList<>();
    RecordBatches.withPartialTail(bytes).forEach(batches::add);
    return batches;
  }

  public static List<String> values(RecordBatch batch) {
    List<String> values = new ArrayList<>();
    batch
        .records(1 << 20)
        .forEach(r -> values.add(StandardCharsets.UTF_8.decode(r.value()).toString()));
    return values;
  }

  public static ByteBuffer batch(String... values) {
    return batch(builder(), 1000, values);
  }

  public static ByteBuffer batchAt(long timestampMs, String... values) {
    return batch(builder(), timestampMs, values);
  }

  public static ByteBuffer produced(long producerId, int epoch, int sequence, String... values) {
    return batch(builder().producer(producerId, (short) epoch, sequence), 1000, values);
  }

  /** A batch of a transaction. */
  public static ByteBuffer transactional(
      long producerId, int epoch, int sequence, String... values) {
    return batch(
        builder().producer(producerId, (short) epoch, sequence).transactional(), 1000, values);
  }

  /** Appends a batch of a transaction that the coordinator knows of. */
  public AppendResult appendInTransaction(PartitionLog log, ByteBuffer batch) {
    try {
      return append(log, batch);
    } catch (LogException.UnverifiedTransaction e) {
      AppendResult result = await(log.appendVerified(batch, 0, e.verification()));
      log.advanceHighWatermark(log.writtenOffset());
      return result;
    }
  }

  /** Ends a producer's transaction. */
  public AppendResult end(PartitionLog log, long producerId, int epoch, boolean committed) {
    TransactionMarker marker =
        new TransactionMarker(producerId, (short) epoch, committed, 1, false);
    log.check(marker);
    ByteBuffer batch =
        new EndTransactionMarker(committed, 1).toBatch(producerId, (short) epoch, 1000);
    AppendResult result = await(log.append(batch, 0, AppendOrigin.COORDINATOR));
    log.advanceHighWatermark(log.writtenOffset());
    return result;
  }

  public static RecordBatchBuilder builder() {
    return new RecordBatchBuilder(CompressionType.NONE, 0);
  }

  private static ByteBuffer batch(RecordBatchBuilder builder, long timestampMs, String... values) {
    for (String value : values) {
      builder.add(timestampMs, null, StandardCharsets.UTF_8.encode(value));
    }
    return builder.build();
  }

  public static boolean isZeroCopy(ReadResult result) {
    return result.data() instanceof Outbound.FileBytes;
  }
}
