package io.barnabas.cli.ship;

import io.barnabas.client.ClientException;
import io.barnabas.environment.text.UserTextException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Ships one log, a step at a time. After a failure it goes back to the place that the cluster has.
 */
final class Shipper implements Closeable {
  private final Path path;
  private final Set<Path> allLogs;
  private final FollowedLog.Options options;
  private final Supplier<Shipment> shipments;
  private @Nullable Shipment shipment;
  private @Nullable FollowedLog log;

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
                LoggerFactory.getLogger(Shipper.class)::warn);
      }
      Lines lines = log.next();
      shipment.send(lines);
      return lines.all().size();
    } catch (IOException e) {
      close();
      throw new ClientException(
          "can't read " + (e instanceof UserTextException ? e.getMessage() : path + ": " + e), e);
    } catch (ClientException e) {
      close();
      throw e;
    }
  }

  @Override
  public void close() {
    try (Shipment _ = shipment;
        FollowedLog _ = log) {
      shipment = null;
      log = null;
    } catch (IOException e) {
      throw new ClientException("can't close " + path + ": " + e, e);
    }
  }
}
