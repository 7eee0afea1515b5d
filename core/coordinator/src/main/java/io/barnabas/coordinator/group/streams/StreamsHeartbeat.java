package io.barnabas.coordinator.group.streams;

import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.List;

/**
 * What follows from a member's heartbeat.
 *
 * @param topicsToCreate internal topics that the broker is to create with the member's rights
 */
public record StreamsHeartbeat(
    StreamsGroupHeartbeatResponse response, List<CreatableTopic> topicsToCreate) {}
