package io.barnabas.broker.peer;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.session.BrokerProbe;
import io.barnabas.metadata.session.FailureDetection;
import io.barnabas.metadata.session.PeerReport;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Keeps the leaders from which this broker can't fetch, for its heartbeats. A leader that is
 * replaced is no longer fetched from, so it is probed until it responds. Confined to the home
 * shard.
 */
public final class SilentPeers {
  private static final long PROBE_PAUSE_MS = 500;

  private final Shard home;
  private final boolean isOn;
  private final Tasks tasks;
  private final Supplier<ClusterImage> image;
  private final BrokerProbe probe;
  private final Map<Integer, Task> silent = new TreeMap<>();

  public SilentPeers(
      Shard home, BrokerConfig config, Supplier<ClusterImage> image, BrokerProbe probe) {
    this.home = home;
    this.isOn = new FailureDetection(config).reportsPeers();
    this.tasks = new Tasks(home);
    this.image = image;
    this.probe = probe;
  }

  /** May be called from any shard. */
  public void onFetcherNews(int leader, boolean isReachable) {
    if (isOn) {
      home.execute(() -> note(leader, isReachable));
    }
  }

  private void note(int broker, boolean isReachable) {
    if (isReachable) {
      Optional.ofNullable(silent.remove(broker)).ifPresent(Task::cancel);
    } else {
      silent.computeIfAbsent(
          broker,
          _ ->
              tasks
                  .loop("silent broker probe", Backoff.fixed(PROBE_PAUSE_MS), () -> probe(broker))
                  .runIn(PROBE_PAUSE_MS));
    }
  }

  private CompletionStage<Long> probe(int id) {
    BrokerRegistration broker = image.get().brokers().get(id);
    CompletionStage<Boolean> isSettled =
        broker == null || broker.isFenced()
            ? CompletableFuture.completedStage(true)
            : probe.responds(broker);
    return isSettled.thenApply(
        settled -> {
          if (settled) {
            note(id, true);
          }
          return PROBE_PAUSE_MS;
        });
  }

  public Optional<RawTaggedField> field() {
    return isOn
        ? Optional.of(new PeerReport(new TreeSet<>(silent.keySet())).field())
        : Optional.empty();
  }

  public void close() {
    tasks.close();
  }
}
