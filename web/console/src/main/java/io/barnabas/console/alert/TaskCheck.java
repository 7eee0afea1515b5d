package io.barnabas.console.alert;

import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.environment.Supervisor.Trouble;
import io.barnabas.environment.real.ProcessTasks;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds this node's recent defects, and its tasks that keep failing or have stopped. Error messages
 * are omitted, because they may name topics that a user is not authorized to see.
 */
final class TaskCheck {
  private TaskCheck() {}

  static boolean checks(Finding finding) {
    return finding.kind() == Kind.UNEXPECTED_FAILURE || finding.kind() == Kind.TASK_FAILING;
  }

  static List<Finding> findings(List<ProcessTasks.Seen> defects, List<Trouble> troubles) {
    return Stream.concat(
            defects.stream()
                .filter(ProcessTasks.Seen::isRecent)
                .map(it -> Finding.of(Kind.UNEXPECTED_FAILURE, it.task(), it.count())),
            troubles.stream().map(it -> Finding.of(Kind.TASK_FAILING, it.task(), it.failures())))
        .toList();
  }
}
