package io.barnabas.coordinator.group.streams;

import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.List;

/**
 * The result of a member's heartbeat.
 *
 * @param topicsToCreate internal topics that the broker must create with the member's permissions
 */
public record StreamsHeartbeat(
    StreamsGroupHeartbeatResponse response, List<CreatableTopic> topicsToCreate) {}
