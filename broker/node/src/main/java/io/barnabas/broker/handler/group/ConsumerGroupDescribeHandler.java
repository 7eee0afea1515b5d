package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.GROUP;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ConsumerGroupDescribeRequest;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.barnabas.protocol.message.ConsumerGroupDescribeResponse.TopicPartitions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Has the coordinators of consumer groups (KIP-848) describe them. */
public final class ConsumerGroupDescribeHandler
    implements ApiHandler<ConsumerGroupDescribeRequest> {
  private final HostedCoordinators<GroupCoordinator> coordinators;
  private final BooleanSupplier isOffered;

  /**
   * @param isOffered whether the broker and its cluster have the protocol
   */
  public ConsumerGroupDescribeHandler(
      HostedCoordinators<GroupCoordinator> coordinators, BooleanSupplier isOffered) {
    this.coordinators = coordinators;
    this.isOffered = isOffered;
  }

  @Override
  public void handle(Call<ConsumerGroupDescribeRequest> call) {
    ConsumerGroupDescribeRequest request = call.request();
    call.answer(
        Stages.gather(request.groupIds(), groupId -> describe(call, groupId))
            .thenCompose(
                call.rights()
                    .deciding(
                        groups -> {
                          if (request.includeAuthorizedOperations()) {
                            groups.forEach(group -> addOperations(call.rights(), group));
                          }
                          return new ConsumerGroupDescribeResponse().groups(groups);
                        })));
  }

  private CompletionStage<DescribedGroup> describe(
      Call<ConsumerGroupDescribeRequest> call, String groupId) {
    if (!isOffered.getAsBoolean()) {
      return CompletableFuture.completedStage(
          new DescribedGroup().groupId(groupId).errorCode(ErrorCode.UNSUPPORTED_VERSION.code()));
    }
    if (groupId.isEmpty()) {
      return CompletableFuture.completedStage(
          new DescribedGroup().errorCode(ErrorCode.INVALID_GROUP_ID.code()));
    }
    return coordinators
        .askFor(
            call,
            GROUP,
            groupId,
            coordinator -> Decision.answer(coordinator.consumer().describe(groupId)))
        .thenCompose(call.rights().deciding(group -> checked(call.rights(), group)))
        .exceptionally(Failure.told(why -> refusal(groupId, why)));
  }

  private static DescribedGroup checked(Rights rights, DescribedGroup group) {
    GroupChecks.requireSeen(
        rights,
        group.members().stream()
            .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
            .flatMap(assignment -> assignment.topicPartitions().stream())
            .map(TopicPartitions::topicName));
    return group;
  }

  private static DescribedGroup refusal(String groupId, Failure told) {
    return new DescribedGroup()
        .groupId(groupId)
        .errorCode(told.error().code())
        .errorMessage(told.message());
  }

  private static void addOperations(Rights rights, DescribedGroup group) {
    if (group.errorCode() == ErrorCode.NONE.code()) {
      group.authorizedOperations(rights.operationsOn(GROUP, group.groupId()));
    }
  }
}
