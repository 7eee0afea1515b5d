package io.barnabas.console.alert;

import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.observability.status.DiskUsage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the disks that stay at their limit. They are reported as {@link Kind#NEAR_LIMIT} with a
 * detail, because the previous release could not read an alert file with a new kind.
 */
final class DiskLimitCheck {
  /** A short replay or compaction uses all spare capacity, and is no cause for an alert. */
  private static final int SAMPLES = 3;

  private final Map<String, Integer> samplesAtLimit = new HashMap<>();

  static boolean checks(Finding finding) {
    return finding.kind() == Kind.NEAR_LIMIT && !finding.detail().isEmpty();
  }

  /** Takes a sample. */
  List<Finding> add(List<DiskUsage> disks) {
    List<Finding> found = new ArrayList<>();
    for (DiskUsage disk : disks) {
      if (disk.shortOf().isEmpty()) {
        samplesAtLimit.remove(disk.path());
      } else if (samplesAtLimit.merge(disk.path(), 1, Integer::sum) >= SAMPLES) {
        long lacksIops = disk.shortOf().equals(DiskUsage.IOPS) ? 1 : 0;
        found.add(new Finding(Kind.NEAR_LIMIT, disk.path(), lacksIops, 0, disk.summary()));
      }
    }
    return found;
  }

  static boolean lacksIops(Finding finding) {
    return finding.count() == 1;
  }
}
