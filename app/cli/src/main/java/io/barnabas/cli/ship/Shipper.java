package io.barnabas.cli.ship;

import io.barnabas.client.ClientException;
import io.barnabas.environment.text.UserTextException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Ships one log, a step at a time. After a failure it goes back to the place that the cluster has.
 */
final class Shipper implements Closeable {
  private static final int MIN_BATCH_BYTES = 8 << 10;

  /** Each transaction waits for several syncs in turn, whatever its size. */
  private static final int MAX_BATCH_BYTES = 4 << 20;

  private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(2);

  private final Path path;
  private final Set<Path> allLogs;
  private final FollowedLog.Options options;
  private final Supplier<Shipment> shipments;
  private @Nullable Shipment shipment;
  private @Nullable FollowedLog log;
  private int batchBytes = MIN_BATCH_BYTES;

  Shipper(Path path, Set<Path> allLogs, FollowedLog.Options options, Supplier<Shipment> shipments) {
    this.path = path;
    this.allLogs = allLogs;
    this.options = options;
    this.shipments = shipments;
  }

  /**
   * Ships the next lines, and says how many they were.
   *
   * @throws ClientException if the file or the cluster fails; another step may follow
   */
  int step() {
    try {
      if (shipment == null || log == null) {
        shipment = shipments.get();
        log =
            new FollowedLog(
                path,
                allLogs,
                shipment.takeOver(),
                options,
                text -> LoggerFactory.getLogger(Shipper.class).warn(text));
      }
      FollowedLog.Batch batch = log.next(batchBytes);
      long startNs = System.nanoTime();
      shipment.send(batch);
      resize(batch, System.nanoTime() - startNs);
      return batch.lines().size();
    } catch (IOException e) {
      close();
      throw new ClientException(
          "can't read "
              + (e instanceof UserTextException
                  ? e.getMessage()
                  : path + ": " + (e.getClass() == IOException.class ? e.getMessage() : e)),
          e);
    } catch (ClientException e) {
      close();
      throw e;
    }
  }

  /** Under a quota or on a slow link, a large transaction would time out at every attempt. */
  private void resize(FollowedLog.Batch sent, long tookNs) {
    if (tookNs > SLOW_NS) {
      batchBytes = Math.max(MIN_BATCH_BYTES, batchBytes / 4);
    } else if (2 * sent.lines().stream().mapToLong(it -> it.remaining() + 1).sum() >= batchBytes) {
      batchBytes = Math.min(MAX_BATCH_BYTES, batchBytes + batchBytes / 2);
    }
  }

  @Override
  public void close() {
    batchBytes = MIN_BATCH_BYTES;
    try (Shipment _ = shipment;
        FollowedLog _ = log) {
      shipment = null;
      log = null;
    } catch (IOException e) {
      throw new ClientException("can't close " + path + ": " + e, e);
    }
  }
}
