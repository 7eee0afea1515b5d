package io.barnabas.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Volume;
import io.barnabas.log.DataLoss;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records which broker run last used a log directory. A restored backup or reverted snapshot is
 * self-consistent, so nothing else in the directory shows that it is stale. Blocking.
 */
public record IncarnationFile(Path directory) {
  private static final Pattern CONTENT = Pattern.compile("(-?\\d{1,18}) (\\S+)\n");

  public Path file() {
    return directory.resolve("broker-incarnation");
  }

  /**
   * Call before the broker registers, so that no registration is newer than the file.
   *
   * @param previousEpoch the broker epoch that was passed to {@link #check}, or -1 if there was no
   *     registration. At a shutdown, the file is written again with the run's own epoch.
   */
  public void write(Volume volume, long previousEpoch, Uuid incarnation) throws IOException {
    volume.replace(file(), content(previousEpoch, incarnation));
  }

  private static ByteBuffer content(long epoch, Uuid incarnation) {
    return UTF_8.encode(epoch + " " + incarnation + "\n");
  }

  /** Whether this directory was in use when the run of that epoch began its shutdown. */
  public boolean hasSeenShutdown(Volume volume, long brokerEpoch, Uuid incarnation)
      throws IOException {
    return volume.readFully(file()).equals(content(brokerEpoch, incarnation));
  }

  /** Reports a loss if the directory is older than the broker's last registered run. */
  public DataLoss check(Volume volume, long brokerEpoch, Uuid incarnation) throws IOException {
    Matcher content =
        CONTENT.matcher(volume.exists(file()) ? UTF_8.decode(volume.readFully(file())) : "");
    if (!content.matches()) {
      return DataLoss.possible(file() + " is missing or corrupt");
    }
    return content.group(2).equals(incarnation.toString())
            || brokerEpoch <= Long.parseLong(content.group(1))
        ? DataLoss.NONE
        : DataLoss.likely(
            "%s is older than the broker's last run (broker epoch %d), as after a restore"
                .formatted(directory, brokerEpoch));
  }
}
