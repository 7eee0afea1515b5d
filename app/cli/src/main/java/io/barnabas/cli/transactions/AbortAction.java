package io.barnabas.cli.transactions;

import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ActiveProducer;
import io.barnabas.client.admin.ProducerAdmin;
import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Ends a transaction in one partition. */
@Command(name = "abort", description = "Abort a transaction that hangs in a partition.")
final class AbortAction extends TransactionAction {
  @Mixin private final OnePartition partition = new OnePartition();

  @Option(
      names = "--start-offset",
      paramLabel = "OFFSET",
      description = "Where the transaction begins, as find-hanging tells.")
  private @Nullable Long startOffset;

  @Option(
      names = "--producer-id",
      paramLabel = "ID",
      description = "In place of the offset, with the two epochs; for brokers before 3.0.")
  private @Nullable Long producerId;

  @Option(names = "--producer-epoch", paramLabel = "N", description = "The producer's epoch.")
  private @Nullable Short producerEpoch;

  @Option(names = "--coordinator-epoch", paramLabel = "N", description = "Its coordinator's epoch.")
  private @Nullable Integer coordinatorEpoch;

  @Override
  void run(Cluster cluster, PrintStream out) {
    ProducerAdmin admin = new ProducerAdmin(cluster);
    if (startOffset != null) {
      ActiveProducer producer = startingAt(admin, startOffset);
      abort(
          admin,
          producer.producerId(),
          (short) producer.producerEpoch(),
          producer.coordinatorEpoch());
    } else if (producerId != null && producerEpoch != null && coordinatorEpoch != null) {
      abort(admin, producerId, producerEpoch, coordinatorEpoch);
    } else {
      throw new UsageException(
          "say which transaction: with --start-offset, or with --producer-id, --producer-epoch"
              + " and --coordinator-epoch");
    }
  }

  private ActiveProducer startingAt(ProducerAdmin admin, long offset) {
    TopicPartition asked = partition.value();
    return admin.describe(List.of(asked)).values().stream()
        .flatMap(found -> found.orThrow().stream())
        .filter(producer -> producer.transactionStartOffset() == offset)
        .findFirst()
        .orElseThrow(
            () ->
                new ClientException(
                    "no open transaction begins at offset " + offset + " of " + asked));
  }

  /** A partition that has never had a marker knows no coordinator, and takes any. */
  private void abort(ProducerAdmin admin, long id, short epoch, int knownCoordinatorEpoch) {
    admin.abort(partition.value(), id, epoch, Math.max(0, knownCoordinatorEpoch));
  }
}
