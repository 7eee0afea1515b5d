package io.barnabas.broker.handler;

import static io.barnabas.broker.access.ApiPermissions.operationOn;
import static io.barnabas.broker.handler.ControllerRequestHandler.submitting;
import static io.barnabas.config.acl.ResourceType.CLUSTER;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.ElectLeadersResponse;
import io.barnabas.protocol.message.ElectLeadersResponse.PartitionResult;
import io.barnabas.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import java.util.List;
import java.util.stream.Stream;

/** Forwards ElectLeaders to the controller. */
public record ElectLeadersHandler(ControllerClient controller)
    implements ApiHandler<ElectLeadersRequest> {
  @Override
  public void handle(Call<ElectLeadersRequest> call) {
    submitting(
            operationOn(CLUSTER, ApiKey.ELECT_LEADERS),
            Command.ElectLeaders::new,
            controller,
            error -> refusal(call, error))
        .handle(call);
  }

  /** Version 0 has error codes only for partitions. */
  private static ElectLeadersResponse refusal(Call<ElectLeadersRequest> call, short error) {
    return new ElectLeadersResponse()
        .errorCode(call.version() == 0 ? 0 : error)
        .replicaElectionResults(
            Stream.ofNullable(call.request().topicPartitions())
                .flatMap(List::stream)
                .map(
                    topic ->
                        new ReplicaElectionResult()
                            .topic(topic.topic())
                            .partitionResult(
                                topic.partitions().stream()
                                    .map(
                                        it ->
                                            new PartitionResult().partitionId(it).errorCode(error))
                                    .toList()))
                .toList());
  }
}
