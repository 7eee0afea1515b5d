package io.barnabas.simulator.cluster;

import io.barnabas.backup.RestorePoint;
import io.barnabas.backup.RestorePoints;
import io.barnabas.simulated.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of the bucket, and the restore point to restore from it.
 *
 * @param partitions the applications' partitions that the restore point contains
 */
record BucketCopy(
    Map<String, ByteBuffer> objects,
    List<PointContent> kept,
    PointContent point,
    RestorePoints.Choice choice,
    List<SimulatedPartition> partitions) {
  /** Returns empty if the bucket has no restore point. */
  static Optional<BucketCopy> of(
      Map<String, ByteBuffer> objects,
      List<PointContent> kept,
      List<SimulatedPartition> partitions,
      SeededRandomness chance) {
    List<RestorePoint.Name> names =
        objects.keySet().stream().flatMap(it -> RestorePoint.Name.of(it, 0).stream()).toList();
    if (kept.isEmpty()) {
      return Optional.empty();
    }
    PointContent point = chance.chance(300) ? kept.getLast() : chance.oneOf(kept);
    RestorePoint.Name name = point.name();
    boolean isDefault = name.isComplete() && name.key().equals(names.getLast().key());
    var choice = isDefault ? RestorePoints.Choice.NEWEST : asListed(name, names, chance);
    return Optional.of(
        new BucketCopy(
            objects, kept, point, choice, partitions.stream().filter(point::has).toList()));
  }

  /**
   * Selects a restore point by id or by time. Always uses the id if another broker wrote a point
   * with the same time.
   */
  private static RestorePoints.Choice asListed(
      RestorePoint.Name name, List<RestorePoint.Name> all, SeededRandomness chance) {
    return chance.chance(500)
            && all.stream().filter(it -> it.timeMs() == name.timeMs()).count() == 1
        ? new RestorePoints.Choice(Optional.of(name.time()), !name.isComplete())
        : new RestorePoints.Choice(Optional.empty(), Optional.of(name.id()), !name.isComplete());
  }
}
