package io.barnabas.log.folder;

import io.barnabas.environment.Volume;
import io.barnabas.log.DataLoss;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A file that records that a directory's logs may have lost records, kept until each log has been
 * compared with its replicas. Recovery removes the original evidence, so without this file a second
 * crash would hide the loss. Blocking.
 */
public record DataLossMarker(Path directory) {
  public Path file() {
    return directory.resolve("possible-data-loss");
  }

  /** Durably stores the more severe of the new and the stored finding, and returns it. */
  public DataLoss add(Volume volume, DataLoss found) throws IOException {
    DataLoss known = read(volume);
    DataLoss loss = known.or(found);
    if (!loss.equals(known)) {
      write(volume, loss);
    }
    return loss;
  }

  private void write(Volume volume, DataLoss loss) throws IOException {
    try {
      volume.replace(file(), StandardCharsets.UTF_8.encode(loss.level() + " " + loss.reason()));
    } catch (IOException e) {
      // A crash on a full disk must not keep the broker from starting.
      if (loss.isLikely()) {
        throw e;
      }
    }
  }

  private DataLoss read(Volume volume) throws IOException {
    if (!volume.exists(file())) {
      return DataLoss.NONE;
    }
    String text = StandardCharsets.UTF_8.decode(volume.readFully(file())).toString();
    String reason = text.substring(text.indexOf(' ') + 1);
    return text.startsWith(DataLoss.Level.POSSIBLE.name())
        ? DataLoss.possible(reason)
        : DataLoss.likely(reason);
  }

  /** Deletes the marker, and returns whether it existed. */
  public boolean clear(Volume volume) throws IOException {
    return volume.delete(file());
  }
}
