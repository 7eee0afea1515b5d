package io.barnabas.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Defects;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.protocol.ErrorCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class FailureTest {
  @Test
  void aDiskThatFailsIsAStorageErrorAndNoDefect() {
    IOException full = new IOException("No space left on device");
    assertThat(
            List.of(
                full,
                new CompletionException(full),
                new UncheckedIOException(full),
                new ClosedChannelException(),
                new MetadataStoreException("The metadata log can't be written", full)))
        .allMatch(it -> Failure.of(it).error() == ErrorCode.KAFKA_STORAGE_ERROR);
    assertThat(Defects.drain()).isEmpty();
  }

  @Test
  void aShutdownIsNoDefect() {
    assertThat(List.of(new CancellationException(), new RejectedExecutionException()))
        .allMatch(it -> Failure.of(it).error() == ErrorCode.UNKNOWN_SERVER_ERROR);
    assertThat(Defects.drain()).isEmpty();
  }

  @Test
  void aDefectIsReportedOnceAndItsTextIsNotTold() {
    IllegalStateException defect = new IllegalStateException("a secret");
    Failure told = Failure.<Failure>told(it -> it).apply(new CompletionException(defect));
    assertThat(told.error()).isEqualTo(ErrorCode.UNKNOWN_SERVER_ERROR);
    assertThat(told.message()).doesNotContain("secret");
    assertThat(Defects.drain()).containsExactly(defect);
  }
}
