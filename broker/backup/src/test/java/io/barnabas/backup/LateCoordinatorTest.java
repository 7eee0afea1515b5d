package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.backup.RestorePointProtocol.Request;
import io.barnabas.backup.RestorePointProtocol.Response;
import io.barnabas.backup.RestorePointProtocol.Step;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.simulated.SimulatedObjectStore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A broker that was in charge of restore points may continue its cut after a long pause. */
class LateCoordinatorTest {
  private final BackedUpNode node = new BackedUpNode().start();

  private String refusalOf(Step step, long cutId, long pointNumber) {
    WriteTxnMarkersResponse response =
        node.client.ask(1, new Request(step, cutId, pointNumber, "").encode());
    return Response.in(response).refusal();
  }

  @Test
  void anEarlierPointDoesNotAbortThePointUnderWay() {
    node.createTopic("t", false);
    node.awaitBackup();
    var isUploading = new AtomicBoolean();
    node.bucket.delay(200_000_000, 300_000_000);
    node.bucket.observe(
        (request, key) ->
            isUploading.compareAndSet(
                false, request == SimulatedObjectStore.Request.PUT && key.contains("packs")));
    node.fill("t", 1);
    assertThat(node.broker.world().runUntil(isUploading::get, 60_000_000_000L)).isTrue();

    assertThat(refusalOf(Step.HOLD, 1, 1)).isEqualTo("another restore point has begun");

    node.bucket.calm();
    node.awaitBackup();
    assertThat(node.points()).allMatch(RestorePoint.Name::isComplete);
  }

  /** The numbers start anew if the operator empties the bucket. */
  @Test
  void aLowerNumberIsAcceptedOnceThePointHasEnded() {
    assertThat(refusalOf(Step.HOLD, 1, 1_000)).isEmpty();
    assertThat(refusalOf(Step.END, 1, 0)).isEmpty();

    assertThat(refusalOf(Step.HOLD, 2, 1)).isEmpty();
  }

  @Test
  void aPointWhoseCoordinatorIsGoneBlocksNoLaterPoints() {
    assertThat(refusalOf(Step.HOLD, 1, 1_000)).isEmpty();
    node.broker.runForMs(30_000);

    assertThat(node.points().getLast().isComplete()).isTrue();
  }
}
