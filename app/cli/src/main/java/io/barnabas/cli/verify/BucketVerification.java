package io.barnabas.cli.verify;

import io.barnabas.backup.BackupVerification;
import io.barnabas.backup.RestorePoint;
import io.barnabas.config.BackupConfig;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.real.DiskThreads;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.real.ThreadShard;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.BucketOwner;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Verifies the metadata backup in a bucket, then each partition. Read-only. */
record BucketVerification(ObjectStore store, BackupConfig backup, Report report) {
  /**
   * @param topic null for all topics
   */
  void run(@Nullable String topic) {
    try {
      await(BucketOwner.latest(store))
          .ifPresentOrElse(
              it -> report.say("The bucket belongs to cluster " + it.clusterId() + "."),
              () -> report.problem("The bucket has no owner: it is the wrong one, or unused"));
      boolean isSaved = verifyBackup(topic);
      if (walk(topic) == 0 && !isSaved) {
        report.problem("The bucket has no data for the topic " + topic);
      }
    } catch (ObjectStoreException e) {
      report.problem("Not verified to the end: " + e.getMessage());
    }
  }

  /** Returns false if the topic is neither tiered nor in a restore point. */
  private boolean verifyBackup(@Nullable String topic) {
    try (DiskThreads disks = new DiskThreads(new NioVolume(), 1);
        ThreadShard shard = new ThreadShard(0, disks)) {
      var verification =
          new BackupVerification(
              new ShardStore(store, shard), backup, report::say, report::problem);
      return await(
          CompletableFuture.supplyAsync(
                  () ->
                      topic == null
                          ? verification.run().thenApply(_ -> true)
                          : verification.run(topic),
                  shard)
              .thenCompose(it -> it));
    }
  }

  /** Returns the number of partitions. */
  private int walk(@Nullable String topic) {
    String sample = RemotePartition.prefixOf(topic == null ? "" : topic, Uuid.ZERO);
    String prefix =
        topic == null ? RemotePartition.TOPICS : sample.substring(0, sample.lastIndexOf('-') + 1);
    boolean hasPoints = !await(store.list(RestorePoint.FOLDER, "", 1)).isEmpty();
    int count = 0;
    String after = "";
    while (true) {
      List<ObjectStore.Entry> next = await(store.list(prefix, after, 1));
      if (next.isEmpty()) {
        return count;
      }
      after = next.getFirst().key();
      String[] names = after.split("/", 4);
      if (names.length == 4) {
        String folder = RemotePartition.TOPICS + names[1] + "/";
        String partition = folder + names[2] + "/";
        // The tilde skips past this partition's keys. Don't move back if a stray key sorts after
        // it.
        if (after.compareTo(partition + "~") < 0) {
          after = partition + "~";
          if (topic == null || folder.length() == sample.length()) {
            new RemoteLogWalk(new RemotePartition(store, partition), report).run(hasPoints);
            count++;
          }
        }
      }
    }
  }

  static <T> T await(CompletionStage<T> request) {
    try {
      return request.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ObjectStoreException known ? known : e;
    }
  }
}
