package io.barnabas.simulator.cluster;

import io.barnabas.environment.simulated.SimulatedObjectStore;
import io.barnabas.replication.remote.Catalog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** The bucket at one moment. */
record BucketCopy(Map<String, ByteBuffer> objects, List<Log> logs) {
  record Log(SimulatedPartition partition, Catalog catalog, StoredLog stored) {}

  static BucketCopy of(SimulatedObjectStore bucket, List<BucketWitness> witnesses) {
    return new BucketCopy(
        bucket.content(),
        witnesses.stream()
            .map(
                it ->
                    new Log(
                        it.partition(),
                        it.catalog(),
                        new StoredLog("backup", List.copyOf(it.batches().values()))))
            .toList());
  }
}
