package io.barnabas.broker.handler.group;

import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.barnabas.protocol.message.StreamsGroupTopologyDescriptionUpdateResponse;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Rejects topology descriptions, as Kafka does if no plugin stores them (KIP-1331). Members send a
 * description only when a heartbeat response requests it, which never happens here.
 */
public record TopologyDescriptionHandler(ProtocolGate gate)
    implements ApiHandler<StreamsGroupTopologyDescriptionUpdateRequest> {
  @Override
  public void handle(Call<StreamsGroupTopologyDescriptionUpdateRequest> call) {
    call.answer(
        gate.ifAllowed(
                call,
                call.request().groupId(),
                () ->
                    CompletableFuture.completedStage(
                        refusal(
                            ErrorCode.UNSUPPORTED_VERSION.code(),
                            "Descriptions of topologies are not stored.")))
            .exceptionally(Failure.explained(TopologyDescriptionHandler::refusal)));
  }

  private static StreamsGroupTopologyDescriptionUpdateResponse refusal(
      short code, @Nullable String message) {
    return new StreamsGroupTopologyDescriptionUpdateResponse()
        .errorCode(code)
        .errorMessage(message);
  }
}
