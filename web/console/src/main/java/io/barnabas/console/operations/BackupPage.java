package io.barnabas.console.operations;

import io.barnabas.console.operations.MirrorsRoute.Some;
import io.barnabas.observability.status.BackupStatus;
import java.util.List;
import java.util.Optional;

/** The page of restore points. */
record BackupPage(
    BackupStatus.Summary summary,
    List<BackupStatus.Point> points,
    Some<String> gaps,
    Some<String> troubles,
    boolean hasDynamicQuorum) {
  private static final int MAX_LINES = 50;
  private static final BackupStatus NO_BUCKET =
      new BackupStatus(
          new BackupStatus.Summary(-1, 0, -1, -1, -1), List.of(), List.of(), List.of());

  static BackupPage of(
      Optional<BackupStatus> told, boolean isForAdministrator, boolean hasDynamicQuorum) {
    BackupStatus status = told.orElse(NO_BUCKET);
    // Only administrators see these lines, which may name any topic.
    int lines = isForAdministrator ? MAX_LINES : 0;
    return new BackupPage(
        status.summary(),
        status.points(),
        Some.of(status.gaps(), lines),
        Some.of(status.troubles(), lines),
        hasDynamicQuorum);
  }
}
