package io.barnabas.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Defects;
import io.barnabas.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecisionTest {
  @Test
  void anOutcomeIsHeardThoughTheOneBeforeItThrows() {
    List<ErrorCode> heard = new ArrayList<>();
    Decision.Outcome both =
        Decision.Outcome.of(DecisionTest::fail, _ -> fail())
            .and(Decision.Outcome.of(() -> heard.add(ErrorCode.NONE), heard::add));
    both.committed();
    both.failed(ErrorCode.NOT_COORDINATOR);
    assertThat(heard).containsExactly(ErrorCode.NONE, ErrorCode.NOT_COORDINATOR);
    assertThat(Defects.drain())
        .extracting(Throwable::getMessage)
        .containsExactly("planted", "planted");
  }

  private static void fail() {
    throw new IllegalStateException("planted");
  }
}
