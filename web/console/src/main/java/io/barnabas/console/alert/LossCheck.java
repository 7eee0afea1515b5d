package io.barnabas.console.alert;

import io.barnabas.console.alert.Finding.Kind;
import java.util.List;
import java.util.stream.Stream;

/** Finds recent unclean elections, and log lines that this node has dropped. */
final class LossCheck {
  private final RecentCounterIncrease elections = new RecentCounterIncrease();
  private final RecentCounterIncrease lines = new RecentCounterIncrease();

  static boolean checks(Finding finding) {
    return finding.kind() == Kind.UNCLEAN_ELECTION || finding.kind() == Kind.LOG_LINES_DROPPED;
  }

  /** Records a sample. Both arguments are totals since startup. */
  List<Finding> add(long uncleanElections, long droppedLines) {
    return Stream.of(
            Finding.of(Kind.UNCLEAN_ELECTION, "", elections.add(uncleanElections)),
            Finding.of(Kind.LOG_LINES_DROPPED, "", lines.add(droppedLines)))
        .filter(it -> it.count() > 0)
        .toList();
  }
}
