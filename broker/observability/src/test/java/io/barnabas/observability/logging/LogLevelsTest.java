package io.barnabas.observability.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class LogLevelsTest {
  private final LogLevels levels = new LogLevels();

  @Test
  void aLoggerHasTheLevelOfTheNearestPackageThatHasOne() {
    LogLevels.Threshold early = levels.register("a.b.Early");
    levels.set("a", LogLevel.DEBUG);
    levels.set("a.b", LogLevel.ERROR);
    levels.register("a.bc.Late");

    assertThat(early.admits(LogLevel.WARN)).isFalse();
    assertThat(levels.all()).containsEntry("a.bc.Late", LogLevel.DEBUG);
    levels.unset("a.b");
    assertThat(early.admits(LogLevel.DEBUG)).isTrue();
  }

  @Test
  void auditEventsCannotBeSwitchedOff() {
    levels.set(LogLevels.ROOT, LogLevel.FATAL);
    levels.unset(LogLevels.AUDIT);

    assertThatThrownBy(() -> levels.set(LogLevels.AUDIT, LogLevel.WARN))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(levels.register(LogLevels.AUDIT).admits(LogLevel.INFO)).isTrue();
  }
}
