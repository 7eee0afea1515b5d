package io.barnabas.broker.cluster;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AddRaftVoterResponse;
import io.barnabas.protocol.message.AllocateProducerIdsResponse;
import io.barnabas.protocol.message.AlterClientQuotasResponse;
import io.barnabas.protocol.message.AlterConfigsResponse;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse;
import io.barnabas.protocol.message.AlterPartitionResponse;
import io.barnabas.protocol.message.AlterUserScramCredentialsResponse;
import io.barnabas.protocol.message.AssignReplicasToDirsResponse;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import io.barnabas.protocol.message.ControllerRegistrationResponse;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.CreateDelegationTokenResponse;
import io.barnabas.protocol.message.CreatePartitionsResponse;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DeleteTopicsResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.message.ElectLeadersResponse;
import io.barnabas.protocol.message.EnvelopeResponse;
import io.barnabas.protocol.message.ExpireDelegationTokenResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse;
import io.barnabas.protocol.message.RemoveRaftVoterResponse;
import io.barnabas.protocol.message.RenewDelegationTokenResponse;
import io.barnabas.protocol.message.UnregisterBrokerResponse;
import io.barnabas.protocol.message.UnregisterControllerResponse;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import java.util.stream.Stream;

/** Tells the answer of a controller that leads from that of one that does not. */
public final class LeadersAnswer {
  private LeadersAnswer() {}

  /** Whether nothing was done because the controller that was asked does not lead. */
  public static boolean isOfNoLeader(Message answer) {
    return errors(answer)
        .anyMatch(
            error ->
                error == ErrorCode.NOT_CONTROLLER.code()
                    || error == ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
  }

  /** Of the whole request, or of each part where there is none for the whole. */
  private static Stream<Short> errors(Message answer) {
    return switch (answer) {
      case AllocateProducerIdsResponse it -> Stream.of(it.errorCode());
      case AlterPartitionReassignmentsResponse it -> Stream.of(it.errorCode());
      case AlterPartitionResponse it -> Stream.of(it.errorCode());
      case BrokerHeartbeatResponse it -> Stream.of(it.errorCode());
      case BrokerRegistrationResponse it -> Stream.of(it.errorCode());
      case ElectLeadersResponse it -> Stream.of(it.errorCode());
      case UnregisterBrokerResponse it -> Stream.of(it.errorCode());
      case AssignReplicasToDirsResponse it -> Stream.of(it.errorCode());
      case ControllerRegistrationResponse it -> Stream.of(it.errorCode());
      case UnregisterControllerResponse it -> Stream.of(it.errorCode());
      case UpdateFeaturesResponse it -> Stream.of(it.errorCode());
      case ListPartitionReassignmentsResponse it -> Stream.of(it.errorCode());
      case CreateDelegationTokenResponse it -> Stream.of(it.errorCode());
      case RenewDelegationTokenResponse it -> Stream.of(it.errorCode());
      case ExpireDelegationTokenResponse it -> Stream.of(it.errorCode());
      case EnvelopeResponse it -> Stream.of(it.errorCode());
      case CreateAclsResponse it -> it.results().stream().map(part -> part.errorCode());
      case DeleteAclsResponse it -> it.filterResults().stream().map(part -> part.errorCode());
      case AlterClientQuotasResponse it -> it.entries().stream().map(part -> part.errorCode());
      case AlterUserScramCredentialsResponse it ->
          it.results().stream().map(part -> part.errorCode());
      case CreateTopicsResponse it -> it.topics().stream().map(part -> part.errorCode());
      case CreatePartitionsResponse it -> it.results().stream().map(part -> part.errorCode());
      case DeleteTopicsResponse it -> it.responses().stream().map(part -> part.errorCode());
      case AlterConfigsResponse it -> it.responses().stream().map(part -> part.errorCode());
      case IncrementalAlterConfigsResponse it ->
          it.responses().stream().map(part -> part.errorCode());
      case AddRaftVoterResponse it -> Stream.of(it.errorCode());
      case RemoveRaftVoterResponse it -> Stream.of(it.errorCode());
      case DescribeQuorumResponse it ->
          it.topics().stream()
              .flatMap(topic -> topic.partitions().stream())
              .map(part -> part.errorCode());
      default -> Stream.of();
    };
  }
}
