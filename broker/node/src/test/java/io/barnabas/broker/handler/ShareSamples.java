package io.barnabas.broker.handler;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.DeleteShareGroupStateRequest;
import io.barnabas.protocol.message.InitializeShareGroupStateRequest;
import io.barnabas.protocol.message.ReadShareGroupStateRequest;
import io.barnabas.protocol.message.ReadShareGroupStateSummaryRequest;
import io.barnabas.protocol.message.ShareAcknowledgeRequest;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.WriteShareGroupStateRequest;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;

/** The {@link SampleRequests} of share partitions and of the share coordinator. */
final class ShareSamples {
  static final String TOPIC = "jobs";
  private static final String GROUP = "team";

  private ShareSamples() {}

  static boolean has(ApiKey api) {
    return api == ApiKey.SHARE_FETCH
        || api == ApiKey.SHARE_ACKNOWLEDGE
        || api.name().contains("SHARE_GROUP_STATE");
  }

  static Message of(ApiKey api, Uuid topicId) {
    return switch (api) {
      case SHARE_FETCH -> fetch(topicId);
      case SHARE_ACKNOWLEDGE ->
          new ShareAcknowledgeRequest()
              .groupId(GROUP)
              .memberId("m")
              .shareSessionEpoch(1)
              .topics(
                  List.of(
                      new ShareAcknowledgeRequest.AcknowledgeTopic()
                          .topicId(topicId)
                          .partitions(
                              List.of(new ShareAcknowledgeRequest.AcknowledgePartition()))));
      case INITIALIZE_SHARE_GROUP_STATE ->
          new InitializeShareGroupStateRequest()
              .groupId(GROUP)
              .topics(
                  List.of(
                      new InitializeShareGroupStateRequest.InitializeStateData()
                          .partitions(
                              List.of(new InitializeShareGroupStateRequest.PartitionData()))));
      case READ_SHARE_GROUP_STATE ->
          new ReadShareGroupStateRequest()
              .groupId(GROUP)
              .topics(
                  List.of(
                      new ReadShareGroupStateRequest.ReadStateData()
                          .partitions(List.of(new ReadShareGroupStateRequest.PartitionData()))));
      case WRITE_SHARE_GROUP_STATE ->
          new WriteShareGroupStateRequest()
              .groupId(GROUP)
              .topics(
                  List.of(
                      new WriteShareGroupStateRequest.WriteStateData()
                          .partitions(List.of(new WriteShareGroupStateRequest.PartitionData()))));
      case DELETE_SHARE_GROUP_STATE ->
          new DeleteShareGroupStateRequest()
              .groupId(GROUP)
              .topics(
                  List.of(
                      new DeleteShareGroupStateRequest.DeleteStateData()
                          .partitions(List.of(new DeleteShareGroupStateRequest.PartitionData()))));
      case READ_SHARE_GROUP_STATE_SUMMARY ->
          new ReadShareGroupStateSummaryRequest()
              .groupId(GROUP)
              .topics(
                  List.of(
                      new ReadShareGroupStateSummaryRequest.ReadStateSummaryData()
                          .partitions(
                              List.of(new ReadShareGroupStateSummaryRequest.PartitionData()))));
      default -> throw new IllegalArgumentException(api.toString());
    };
  }

  /** Opens a session on a topic's first partition. */
  static ShareFetchRequest fetch(Uuid topicId) {
    var topic =
        new ShareFetchRequest.FetchTopic()
            .topicId(topicId)
            .partitions(List.of(new ShareFetchRequest.FetchPartition()));
    return new ShareFetchRequest()
        .groupId(GROUP)
        .memberId("m")
        .maxRecords(10)
        .topics(List.of(topic));
  }
}
