package io.barnabas.broker.health;

import static io.barnabas.broker.metrics.MetricTypes.LOGS;
import static io.barnabas.broker.metrics.MetricTypes.LOG_DIRECTORY;

import io.barnabas.broker.metrics.MetricTypes;
import io.barnabas.broker.storage.DirectoryState;
import io.barnabas.broker.storage.LogDirWatch;
import io.barnabas.broker.storage.SlowDisks;
import io.barnabas.environment.CommitTimes;
import io.barnabas.environment.DiskLoad;
import io.barnabas.environment.Shard;
import io.barnabas.log.directory.DiskSpace;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.observability.metrics.Samples;
import io.barnabas.observability.status.DiskUsage;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;

/** The metrics of the log directories, as of their last check. */
record LogDirMetrics(Shard home, LogDirWatch watch, SlowDisks slowDisks, List<Path> uncleanable)
    implements MetricSource {
  private static final String LABEL = "logDirectory";

  @Override
  public void writeTo(MetricWriter out) {
    Collection<DirectoryState> states = watch.states();
    out.gauge(
        LOGS,
        "OfflineLogDirectoryCount",
        states.stream().filter(it -> it.failure() != null).count());
    states.forEach(
        it ->
            out.gauge(
                LOGS,
                "LogDirectoryOffline",
                it.failure() == null ? 0 : 1,
                LABEL,
                it.path().toString()));
    states.forEach(
        it ->
            out.gauge(
                LOG_DIRECTORY,
                "Full",
                watch.isFull(it.path()) ? 1 : 0,
                LABEL,
                it.path().toString()));
    states.forEach(
        it ->
            out.gauge(
                MetricTypes.CLEANER,
                "uncleanable-partitions-count",
                Collections.frequency(uncleanable, it.path()),
                LABEL,
                it.path().toString()));
    out.gauge(
        LOGS,
        "CordonedLogDirectoryCount",
        states.stream().filter(it -> watch.isCordoned(it.path())).count());
    for (DirectoryState it : states) {
      out.gauge(
          LOGS,
          "LogDirectoryCordoned",
          watch.isCordoned(it.path()) ? 1 : 0,
          LABEL,
          it.path().toString());
    }
    for (DirectoryState it : states) {
      out.gauge(
          LOG_DIRECTORY, "Slow", slowDisks.isSlow(it.path()) ? 1 : 0, LABEL, it.path().toString());
    }
    space(out, states, "UsableBytes", DiskSpace::usableBytes);
    space(out, states, "TotalBytes", DiskSpace::totalBytes);
    load(out, states);
    states.forEach(it -> syncTimes(out, it.path()));
  }

  private void syncTimes(MetricWriter out, Path directory) {
    CommitTimes times = DiskUsage.commitTimesOf(home, directory);
    Histogram recentUs = new Histogram(2);
    Arrays.stream(times.sortedUs()).forEach(recentUs::recordValue);
    out.histogram(
        LOG_DIRECTORY,
        "SyncTimeMs",
        new Samples(times.count(), recentUs, 1_000),
        LABEL,
        directory.toString());
  }

  private void load(MetricWriter out, Collection<DirectoryState> states) {
    Map<String, DiskLoad> loads = new LinkedHashMap<>();
    states.forEach(it -> loads.put(it.path().toString(), DiskUsage.loadOf(home, it.path())));
    loads.forEach(
        (path, it) -> out.gauge(LOG_DIRECTORY, "Saturation", it.saturation(), LABEL, path));
    loads.forEach(
        (path, it) -> {
          String shortOf = DiskUsage.of(path, it).shortOf();
          for (String limit : List.of(DiskUsage.THROUGHPUT, DiskUsage.IOPS)) {
            out.gauge(
                LOG_DIRECTORY,
                "AtLimit",
                limit.equals(shortOf) ? 1 : 0,
                LABEL,
                path,
                "limit",
                limit);
          }
        });
    traffic(out, loads, "Bytes", DiskLoad.Traffic::bytes);
    traffic(out, loads, "Requests", DiskLoad.Traffic::requests);
  }

  private static void traffic(
      MetricWriter out,
      Map<String, DiskLoad> loads,
      String unit,
      ToDoubleFunction<DiskLoad.Traffic> count) {
    for (var load : loads.entrySet()) {
      for (var use : load.getValue().totals().entrySet()) {
        out.meter(
            LOG_DIRECTORY,
            "Disk" + unit + "PerSec",
            (long) count.applyAsDouble(use.getValue()),
            unit.toLowerCase(Locale.ROOT),
            List.of(LABEL, load.getKey(), "use", use.getKey().label()));
      }
    }
  }

  private static void space(
      MetricWriter out,
      Collection<DirectoryState> states,
      String name,
      ToLongFunction<DiskSpace> bytes) {
    for (DirectoryState state : states) {
      if (state.room() != null) {
        out.gauge(
            LOG_DIRECTORY, name, bytes.applyAsLong(state.room()), LABEL, state.path().toString());
      }
    }
  }
}
