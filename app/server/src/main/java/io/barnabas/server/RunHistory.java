package io.barnabas.server;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.LastRun;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.Clock;
import io.barnabas.environment.SteadyClock;
import io.barnabas.environment.Volume;
import io.barnabas.environment.real.BlockingTask;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** Applies the {@link LastRun} of a node's data to this start, and records this run. Blocking. */
final class RunHistory {
  private static final long RECORD_EVERY_MS = 10 * 60_000;

  /** After a leap has lasted this long, the next start takes the new time for right. */
  private static final long LEAP_TRUSTED_MS = 60 * 60_000;

  private final Volume volume = new NioVolume();
  private final NodeDirectories directories;
  private final List<String> warnings = new ArrayList<>();
  private final LastRun last;
  private final boolean isInferred;
  private final Clock clock;

  RunHistory(NodeDirectories directories, Clock machine) {
    this.directories = directories;
    LastRun recorded =
        directories
            .all()
            .map(this::read)
            .max(Comparator.comparingLong(LastRun::timeMs))
            .orElseThrow();
    isInferred = recorded.timeMs() == 0 && recorded.settings().isEmpty();
    last =
        isInferred ? new UnrecordedRun(volume, directories.config()).complete(recorded) : recorded;
    clock = new SteadyClock(machine, last.leapMs(machine.wallMs()));
  }

  private LastRun read(Path directory) {
    try {
      return LastRun.read(volume, directory);
    } catch (IOException e) {
      if (Files.exists(directory.resolve(LastRun.FILE_NAME))) {
        warnings.add(
            "The settings can't be compared with those of the last run: " + e.getMessage());
      }
      return LastRun.NONE;
    }
  }

  /** The node's clock, which takes a long time since the last run for a possible leap. */
  Clock clock() {
    return clock;
  }

  List<String> warnings() {
    return warnings;
  }

  /**
   * Returns the settings with what the last run kept more, unless they set it themselves.
   *
   * @throws InvalidConfigException if they drop a part of the security
   */
  BrokerConfig applyTo(BrokerConfig config, HostDefaults host, Installation installation) {
    if (StrimziAgent.isWanted()) {
      return config; // The operator restarts a broker whose settings differ from its resource.
    }
    (installation.isSecuredContainer() ? last.secured() : last)
        .requireSecurityKept(
            config,
            Boolean.getBoolean("barnabas.container") || installation.isSecuredContainer()
                ? "Give the container its earlier settings. If it was secured with a volume, mount that at "
                    + SecurityFiles.CONTAINER_FOLDER
                    + ", and start it by the image's entry point"
                : "Start the broker with its own settings file");
    Map<String, String> settings = new HashMap<>(last.settingsMissingIn(config));
    if (settings.isEmpty()) {
      return config;
    }
    String why =
        isInferred
            ? "applies, because this data has records that the default would have deleted"
            : "still applies, as in the last run on this data";
    settings.forEach(
        (name, value) ->
            warnings.add(
                "%s=%s %s. Check that this is the right settings file. To change the value, set it"
                    .formatted(name, value, why)));
    settings.putAll(config.layers().statics());
    return BrokerConfig.parseUnresolved(settings, host);
  }

  /** Records this run's settings now, and its time for as long as the process lives. */
  void record(BrokerConfig config) {
    LastRun run = LastRun.of(config, 0);
    directories.used().forEach(it -> write(run, it));
    var _ =
        new BlockingTask(
            Thread.ofPlatform().daemon().name("last-run"),
            "run record",
            RECORD_EVERY_MS,
            RECORD_EVERY_MS,
            () ->
                directories
                    .used()
                    .forEach(it -> write(isSecuredSince(run, it) ? run.secured() : run, it)));
  }

  /** {@code barnabas secure} changes a container's record while its broker still runs. */
  private boolean isSecuredSince(LastRun run, Path directory) {
    try {
      return !run.protections().containsAll(LastRun.read(volume, directory).protections());
    } catch (IOException corrupt) {
      return false;
    }
  }

  private void write(LastRun run, Path directory) {
    try {
      run.at(clock.nowForAge(LEAP_TRUSTED_MS)).write(volume, directory);
    } catch (IOException e) {
      LoggerFactory.getLogger(RunHistory.class)
          .warn("Can't record this run in {}: {}", directory, e.toString());
    }
  }
}
