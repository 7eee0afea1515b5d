package io.barnabas.conformance.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.faults.History.Place;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HistoryTest {
  private final History history = new History();

  @BeforeEach
  void acknowledge() {
    history.onAcknowledged(new Place(0, 0), "a");
    history.onAcknowledged(new Place(0, 1), "b");
  }

  private void assertFound(String anomaly) {
    assertThat(history.anomalies()).singleElement().asString().startsWith(anomaly);
  }

  @Test
  void aLostWriteIsFound() {
    history.onFinalRead(Set.of("a"));
    assertFound("lost write: b");
  }

  @Test
  void aDuplicateIsFound() {
    history.onPolled("reader", new Place(1, 0), "a");
    assertFound("duplicate");
  }

  @Test
  void twoValuesAtOneOffsetAreFound() {
    history.onPolled("reader", new Place(0, 0), "c");
    assertFound("inconsistent offsets");
  }

  @Test
  void aStaleReadIsFound() {
    history.onEnds(history.acknowledgedEnds(), Map.of(0, 1L));
    assertFound("stale read");
  }

  @Test
  void aPollThatSkipsIsFound() {
    history.onPolled("reader", new Place(0, 1), "b");
    assertFound("poll skip");
  }

  @Test
  void aPollThatGoesBackIsFound() {
    history.onPolled("reader", new Place(0, 0), "a");
    history.onPolled("reader", new Place(0, 0), "a");
    assertFound("poll goes back");
  }
}
