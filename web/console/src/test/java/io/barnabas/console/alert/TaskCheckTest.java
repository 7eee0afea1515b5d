package io.barnabas.console.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.console.post.Notice;
import io.barnabas.environment.Supervisor.Trouble;
import io.barnabas.environment.real.ProcessTasks;
import io.barnabas.environment.real.ProcessTasks.Seen;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TaskCheckTest {
  private final Alerts alerts = new Alerts(List.of(), List.of());

  @Test
  void aDefectFiresAtOnceAndResolvesWhenItIsOld() {
    long nowNs = System.nanoTime();
    long oldNs = nowNs - TimeUnit.SECONDS.toNanos(ProcessTasks.RECENT_SECONDS);

    assertThat(sample(List.of(new Seen("log retention", 2, nowNs)), List.of()))
        .containsExactly(
            "Unexpected failures in 'log retention': 2. This node's log has the stack.");
    assertThat(sample(List.of(new Seen("log retention", 2, oldNs)), List.of()))
        .containsExactly("Resolved: no unexpected failure in 'log retention' lately.");
  }

  @Test
  void aFailingTaskFiresWithoutItsErrorWhichMayNameATopic() {
    List<Trouble> failing = List.of(new Trouble("upload", false, 3, 40_000, "secret-topic"));

    assertThat(sample(List.of(), failing)).isEmpty();
    assertThat(sample(List.of(), failing))
        .containsExactly("Task 'upload' keeps failing or has stopped. barnabas doctor says more.");
    assertThat(sample(List.of(), List.of()))
        .containsExactly("Resolved: task 'upload' no longer fails or hangs.");
  }

  private List<String> sample(List<Seen> defects, List<Trouble> troubles) {
    return alerts.add(TaskCheck.findings(defects, troubles), TaskCheck::checks, 0).stream()
        .map(Notice::text)
        .toList();
  }
}
