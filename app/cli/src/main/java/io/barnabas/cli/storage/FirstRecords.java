package io.barnabas.cli.storage;

import io.barnabas.environment.Shard;
import io.barnabas.metadata.store.LocalMetadataStore;
import io.barnabas.metadata.store.MetadataStore;
import io.barnabas.protocol.Message;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Writes what a cluster's metadata log begins with. To be used on the shard it is given. */
final class FirstRecords implements MetadataStore.Listener {
  private int epoch;

  private FirstRecords() {}

  static CompletionStage<Void> write(
      Shard shard, Path metadataDir, int nodeId, List<Message> records) {
    FirstRecords leader = new FirstRecords();
    LocalMetadataStore store = new LocalMetadataStore(shard, metadataDir, nodeId);
    return store
        .open(leader)
        .thenCompose(_ -> store.append(leader.epoch, records))
        .thenCompose(_ -> store.close());
  }

  @Override
  public void onSnapshot(long lastOffset, List<Message> records) {}

  @Override
  public void onCommitted(long baseOffset, List<Message> records) {}

  @Override
  public void onLeaderChanged(int leaderId, int newEpoch) {
    epoch = newEpoch;
  }
}
