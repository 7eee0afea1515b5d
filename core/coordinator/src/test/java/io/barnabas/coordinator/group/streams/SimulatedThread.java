package io.barnabas.coordinator.group.streams;

import static io.barnabas.coordinator.group.streams.task.TaskRole.ACTIVE;
import static io.barnabas.coordinator.group.streams.task.TaskRole.STANDBY;

import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a stream thread's heartbeats. It reports its tasks only after receiving an assignment.
 */
final class SimulatedThread {
  final String memberId;
  final String processId;
  int epoch;
  Tasks owned = Tasks.NONE;
  private Tasks told = Tasks.NONE;
  private @Nullable Tasks reported;
  private boolean isToAcknowledge;

  SimulatedThread(String memberId, String processId) {
    this.memberId = memberId;
    this.processId = processId;
  }

  StreamsGroupHeartbeatRequest request(StreamsGroupHeartbeatRequest.Topology topology) {
    var request =
        new StreamsGroupHeartbeatRequest().groupId("app").memberId(memberId).memberEpoch(epoch);
    if (epoch == 0) {
      request.topology(topology).processId(processId).rebalanceTimeoutMs(300_000);
    }
    if (epoch == 0 || !owned.equals(reported)) {
      BiFunction<String, List<Integer>, TaskIds> ids =
          (id, all) -> new TaskIds().subtopologyId(id).partitions(all);
      request
          .activeTasks(owned.map(ACTIVE, ids))
          .standbyTasks(owned.map(STANDBY, ids))
          .warmupTasks(List.of());
      reported = owned;
    }
    return request;
  }

  void hear(StreamsGroupHeartbeatResponse response) {
    epoch = response.memberEpoch();
    if (response.activeTasks() != null && response.standbyTasks() != null) {
      isToAcknowledge = true;
      told =
          Tasks.from(
              response.activeTasks(),
              response.standbyTasks(),
              List.of(),
              it -> it.subtopologyId(),
              it -> it.partitions());
    }
  }

  void takeWhatItWasTold() {
    if (isToAcknowledge) {
      reported = null;
    }
    isToAcknowledge = false;
    owned = told;
  }

  void loseResponse() {
    reported = null;
  }

  void fence() {
    epoch = 0;
    owned = Tasks.NONE;
    told = Tasks.NONE;
  }
}
