package io.barnabas.benchmarks.wire;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The requests of one share group. */
public record ShareCalls(String group) {
  public static final short FETCH_VERSION = 2;
  private static final byte GROUP_RESOURCE = 32;

  public static String memberId(int number) {
    return new Uuid(1, number).toString();
  }

  public void startAtEarliest(AdminConnection admin) throws IOException {
    var config = new AlterableConfig().name("share.auto.offset.reset").value("earliest");
    var resource =
        new AlterConfigsResource()
            .resourceType(GROUP_RESOURCE)
            .resourceName(group)
            .configs(List.of(config));
    var response =
        (IncrementalAlterConfigsResponse)
            admin.call(
                ApiKey.INCREMENTAL_ALTER_CONFIGS,
                1,
                new IncrementalAlterConfigsRequest().resources(List.of(resource)));
    if (response.responses().getFirst().errorCode() != 0) {
      throw new IllegalStateException(response.toString());
    }
    new GroupCalls(admin).awaitCoordinator(group + "-probe");
  }

  /**
   * Joins the group with one member, and waits until all partitions are initialized and assigned.
   */
  public void initialize(AdminConnection admin, String topic, int partitions) throws IOException {
    long endNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    var request =
        new ShareGroupHeartbeatRequest()
            .groupId(group)
            .memberId(memberId(0))
            .subscribedTopicNames(List.of(topic));
    while (true) {
      var response =
          (ShareGroupHeartbeatResponse) admin.call(ApiKey.SHARE_GROUP_HEARTBEAT, 1, request);
      var assignment = response.assignment();
      if (assignment != null
          && assignment.topicPartitions().stream()
              .anyMatch(it -> it.partitions().size() == partitions)) {
        return;
      }
      ErrorCode error = ErrorCode.forCode(response.errorCode());
      if (error == ErrorCode.NONE) {
        request.memberEpoch(response.memberEpoch());
      }
      if (error == null
          || (error != ErrorCode.NONE && !error.isRetriable())
          || System.nanoTime() - endNs > 0) {
        throw new IllegalStateException(group + " gets no partitions: " + response);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }

  public ByteBuffer fetch(int correlationId, ShareFetchRequest request) {
    return Frames.of(ApiKey.SHARE_FETCH, FETCH_VERSION, correlationId, request.groupId(group));
  }
}
