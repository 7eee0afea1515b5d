package io.barnabas.environment;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.failedStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.property.ProcessLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class StagesTest {
  private final RuntimeException defect = new IllegalStateException("planted");
  private final IOException expected = new IOException("away");

  private String fail(RuntimeException failure) {
    throw failure;
  }

  private CompletionStage<String> broken() {
    return Stages.done().thenApply(_ -> fail(defect));
  }

  @Test
  void whateverTheLastCallbackThrowsIsReported() {
    RuntimeException ordinary = new UncheckedIOException(expected);
    Stages.runAfter(Stages.done(), () -> fail(ordinary));
    Stages.whenDone(failedStage(expected), (_, _) -> fail(defect));
    assertThat(Defects.drain()).containsExactly(ordinary, defect);
    assertThat(Defects.counts()).containsKey("StagesTest.whateverTheLastCallbackThrowsIsReported");
  }

  @Test
  void aDefectIsReportedOnceHoweverManyHandlersSeeIt() {
    List<Throwable> seen = new ArrayList<>();
    CompletionStage<String> stage = broken();
    assertThat(stage.exceptionally(recovery(cause -> "" + seen.add(cause)))).isCompleted();
    assertThat(Defects.drain()).containsExactly(defect);
    assertThat(stage.handle(outcome((_, cause) -> seen.add(cause)))).isCompleted();
    Stages.onFailure(stage, seen::add);
    assertThat(seen).containsExactly(defect, defect, defect);
    assertThat(Defects.drain()).isEmpty();
  }

  @Test
  void expectedFailuresAndShutdownsAreNoDefects() {
    Stages.watch(failedStage(expected));
    Stages.watch(failedStage(new UncheckedIOException(expected)));
    Stages.watch(failedStage(new CancellationException()));
    Defects.guard(() -> fail(new RejectedExecutionException()));
    assertThat(Defects.drain()).isEmpty();
  }

  @Test
  void anExpectedFailureHidesNoDefect() {
    Stages.watch(Stages.all(List.of(failedStage(expected), broken())));
    assertThat(Defects.drain()).containsExactly(defect);
    RuntimeException second = new NullPointerException();
    Stages.watch(failedStage(expected).whenComplete((_, _) -> fail(second)));
    assertThat(Defects.drain()).containsExactly(second);
  }

  @Test
  void resultsAreGatheredInTheOrderOfTheirStages() {
    CompletableFuture<String> slow = new CompletableFuture<>();
    CompletionStage<List<String>> all =
        Stages.gather(List.of(slow, CompletableFuture.completedStage("fast")));
    assertThat(all).isNotDone();
    slow.complete("slow");
    assertThat(all).isCompletedWithValue(List.of("slow", "fast"));
  }

  @Test
  void gatheringFailsAsItsFirstFailedStageAndHidesNoDefect() {
    List<Throwable> seen = new ArrayList<>();
    Stages.onFailure(Stages.gather(List.of(failedStage(expected), broken())), seen::add);
    assertThat(seen).containsExactly(expected);
    assertThat(Defects.drain()).containsExactly(defect);
  }

  @Test
  void oneFailingItemDoesNotStarveTheOthers() {
    List<String> visited = new ArrayList<>();
    Defects.guardEach(List.of(1, 2, 3), it -> visited.add(it == 1 ? fail(defect) : "" + it));
    assertThat(visited).containsExactly("2", "3");
    assertThat(Defects.drain()).containsExactly(defect);
  }

  @Test
  void theLogsOfOtherProcessesAreSearchedForTheLineThatADefectWrites() {
    assertThat(ProcessLogs.PREFIX).isEqualTo(Defects.LOG_PREFIX);
  }
}
