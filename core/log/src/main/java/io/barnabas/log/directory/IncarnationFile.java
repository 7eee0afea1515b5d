package io.barnabas.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Volume;
import io.barnabas.log.DataLoss;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Proves which run of its broker a log directory is from. A backup or a reverted snapshot is whole
 * in itself, so nothing else in it shows that it is old. Blocking.
 */
@Internal
public record IncarnationFile(Path directory) {
  private static final Pattern CONTENT = Pattern.compile("(-?\\d{1,18}) (\\S+)\n");

  private Path file() {
    return directory.resolve("broker-incarnation");
  }

  /**
   * To be called before a run registers, so that no registration is newer than the file.
   *
   * @param previousEpoch of the registration that {@link #check} was given, -1 without one
   */
  public void write(Volume volume, long previousEpoch, Uuid incarnation) throws IOException {
    volume.replace(file(), UTF_8.encode(previousEpoch + " " + incarnation + "\n"));
  }

  /** Whether the directory has missed the broker's last registered run. */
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
