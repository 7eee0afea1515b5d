package io.barnabas.broker.metrics;

import static io.barnabas.broker.metrics.MetricTypes.LOGS;
import static io.barnabas.broker.metrics.MetricTypes.LOG_DIRECTORY;

import io.barnabas.broker.storage.DirectoryState;
import io.barnabas.broker.storage.LogDirWatch;
import io.barnabas.broker.storage.SlowDisks;
import io.barnabas.log.directory.DiskSpace;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricWriter;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.ToLongFunction;

/** The metrics of the log directories, as of their last check. */
record LogDirMetrics(LogDirWatch watch, SlowDisks slowDisks, List<Path> uncleanable)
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
