package io.barnabas.simulator.cost;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.simulated.SimulatedDevice;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulator.cluster.Guest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/** Counts at the network and the devices, so that no figure depends on the broker's own metrics. */
final class Meter {
  private final Guest.Venue cluster;
  private long batches;
  private long batchBytes;
  private long fetches;

  Meter(Guest.Venue cluster) {
    this.cluster = cluster;
    cluster.world().network().observeRequests(this::count);
  }

  private void count(ByteBuffer frame) {
    RequestFrame request = RequestFrame.read(frame);
    if (request.apiKey() == ApiKey.FETCH) {
      fetches++;
    } else if (request.apiKey() == ApiKey.PRODUCE) {
      for (var topic : ((ProduceRequest) request.readBody()).topicData()) {
        for (var partition : topic.partitionData()) {
          batches++;
          batchBytes += Objects.requireNonNull(partition.records()).sizeBytes();
        }
      }
    }
  }

  Counts read() {
    List<SimulatedDevice> devices =
        cluster.brokers().stream().map(SimulatedVolume::device).toList();
    return new Counts(
        batches,
        batchBytes,
        devices.stream().mapToLong(SimulatedDevice::requests).sum(),
        devices.stream().mapToLong(SimulatedDevice::writtenBytes).sum(),
        fetches,
        cluster.world().tasksBetweenShards());
  }
}
