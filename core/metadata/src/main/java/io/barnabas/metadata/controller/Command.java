package io.barnabas.metadata.controller;

import io.barnabas.config.acl.Requester;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AllocateProducerIdsRequest;
import io.barnabas.protocol.message.AllocateProducerIdsResponse;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterClientQuotasResponse;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterConfigsResponse;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse;
import io.barnabas.protocol.message.AlterPartitionRequest;
import io.barnabas.protocol.message.AlterPartitionResponse;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsResponse;
import io.barnabas.protocol.message.AssignReplicasToDirsRequest;
import io.barnabas.protocol.message.AssignReplicasToDirsResponse;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import io.barnabas.protocol.message.ControllerRegistrationRequest;
import io.barnabas.protocol.message.ControllerRegistrationResponse;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.CreateDelegationTokenRequest;
import io.barnabas.protocol.message.CreateDelegationTokenResponse;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsResponse;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DeleteTopicsResponse;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.ElectLeadersResponse;
import io.barnabas.protocol.message.ExpireDelegationTokenRequest;
import io.barnabas.protocol.message.ExpireDelegationTokenResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.ListPartitionReassignmentsRequest;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse;
import io.barnabas.protocol.message.RenewDelegationTokenRequest;
import io.barnabas.protocol.message.RenewDelegationTokenResponse;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import io.barnabas.protocol.message.UnregisterBrokerResponse;
import io.barnabas.protocol.message.UnregisterControllerRequest;
import io.barnabas.protocol.message.UnregisterControllerResponse;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesResponse;

/**
 * Lists what the controller can be asked to do: a request of Kafka's protocol, not to be changed
 * after it was submitted.
 *
 * @param <R> the protocol's response
 */
public sealed interface Command<R> {
  /** The request, as it is sent to a controller in another process. */
  Message request();

  /** Errors are given topic by topic. */
  record CreateTopics(CreateTopicsRequest request) implements Command<CreateTopicsResponse> {}

  /** Topics by name, in either of the request's lists, or by id. */
  record DeleteTopics(DeleteTopicsRequest request) implements Command<DeleteTopicsResponse> {}

  /** Errors are given topic by topic. */
  record CreatePartitions(CreatePartitionsRequest request)
      implements Command<CreatePartitionsResponse> {}

  /** Replaces all that is set for a resource. */
  record AlterConfigs(AlterConfigsRequest request) implements Command<AlterConfigsResponse> {}

  /** Changes single configs of a resource (KIP-339). */
  record IncrementalAlterConfigs(IncrementalAlterConfigsRequest request)
      implements Command<IncrementalAlterConfigsResponse> {}

  /** Errors are given ACL by ACL. */
  record CreateAcls(CreateAclsRequest request) implements Command<CreateAclsResponse> {}

  /** Errors are given filter by filter. */
  record DeleteAcls(DeleteAclsRequest request) implements Command<DeleteAclsResponse> {}

  /** Errors are given entity by entity. */
  record AlterClientQuotas(AlterClientQuotasRequest request)
      implements Command<AlterClientQuotasResponse> {}

  /** Makes a broker known, fenced at first. */
  record RegisterBroker(BrokerRegistrationRequest request)
      implements Command<BrokerRegistrationResponse> {}

  /** Unfences a broker, or fences it on its wish. */
  record BrokerHeartbeat(BrokerHeartbeatRequest request)
      implements Command<BrokerHeartbeatResponse> {}

  /** Changes the in-sync replicas of partitions, as their leader wishes (KIP-497). */
  record AlterPartition(AlterPartitionRequest request) implements Command<AlterPartitionResponse> {}

  /** Has the preferred replica lead, or any at all (KIP-460). */
  record ElectLeaders(ElectLeadersRequest request) implements Command<ElectLeadersResponse> {}

  /** Moves partitions to other brokers, or turns back (KIP-455). */
  record AlterReassignments(AlterPartitionReassignmentsRequest request)
      implements Command<AlterPartitionReassignmentsResponse> {}

  /** Asks which partitions are on their way to other brokers; changes nothing. */
  record ListReassignments(ListPartitionReassignmentsRequest request)
      implements Command<ListPartitionReassignmentsResponse> {}

  /** Notes in which log directory a broker has each of its replicas (KIP-858). */
  record AssignReplicasToDirs(AssignReplicasToDirsRequest request)
      implements Command<AssignReplicasToDirsResponse> {}

  /** Makes a controller known, with its addresses and features (KIP-919). */
  record RegisterController(ControllerRegistrationRequest request)
      implements Command<ControllerRegistrationResponse> {}

  /** Forgets a controller. */
  record UnregisterController(UnregisterControllerRequest request)
      implements Command<UnregisterControllerResponse> {}

  /** Changes the levels of features, all or none (KIP-584). */
  record UpdateFeatures(UpdateFeaturesRequest request) implements Command<UpdateFeaturesResponse> {}

  /** Forgets a broker. */
  record UnregisterBroker(UnregisterBrokerRequest request)
      implements Command<UnregisterBrokerResponse> {}

  /** Changes the passwords by which users log in; errors are given user by user (KIP-554). */
  record AlterUserScramCredentials(AlterUserScramCredentialsRequest request)
      implements Command<AlterUserScramCredentialsResponse> {}

  /** Gives a broker a block of producer ids that no one else gets. */
  record AllocateProducerIds(AllocateProducerIdsRequest request)
      implements Command<AllocateProducerIdsResponse> {}

  /** A command whose outcome depends on who gives it. */
  sealed interface Personal<R> extends Command<R> {
    Requester asker();
  }

  /** Makes a delegation token (KIP-48). */
  record CreateToken(CreateDelegationTokenRequest request, Requester asker)
      implements Personal<CreateDelegationTokenResponse> {}

  /** Lets a token last for another period. */
  record RenewToken(RenewDelegationTokenRequest request, Requester asker)
      implements Personal<RenewDelegationTokenResponse> {}

  /** Ends a token, now or later. */
  record ExpireToken(ExpireDelegationTokenRequest request, Requester asker)
      implements Personal<ExpireDelegationTokenResponse> {}
}
