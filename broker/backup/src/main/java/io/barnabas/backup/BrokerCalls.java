package io.barnabas.backup;

import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import java.util.concurrent.CompletionStage;

/** Sends one of the backup's requests to another broker. Used on the home shard. */
@FunctionalInterface
interface BrokerCalls {
  CompletionStage<WriteTxnMarkersResponse> ask(int broker, WriteTxnMarkersRequest request);
}
