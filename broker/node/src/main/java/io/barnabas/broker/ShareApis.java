package io.barnabas.broker;

import static io.barnabas.broker.ApiRow.broker;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.handler.share.DeleteShareGroupStateHandler;
import io.barnabas.broker.handler.share.InitializeShareGroupStateHandler;
import io.barnabas.broker.handler.share.ReadShareGroupStateHandler;
import io.barnabas.broker.handler.share.ReadShareGroupStateSummaryHandler;
import io.barnabas.broker.handler.share.ShareAcknowledgeHandler;
import io.barnabas.broker.handler.share.ShareFetchHandler;
import io.barnabas.broker.handler.share.WriteShareGroupStateHandler;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.share.HostedShares;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.protocol.ApiKey;
import java.util.List;
import java.util.function.Function;

/** Lists the APIs of share partitions and of the share coordinator. */
final class ShareApis {
  static final List<ApiRow<?>> ROWS =
      List.of(
          // Version 0 of the next two APIs was a preview, which Kafka has withdrawn.
          row(ApiKey.SHARE_FETCH, ShareApis::fetch).since(1),
          row(ApiKey.SHARE_ACKNOWLEDGE, ShareApis::acknowledge).since(1),
          state(ApiKey.INITIALIZE_SHARE_GROUP_STATE, InitializeShareGroupStateHandler::new),
          state(ApiKey.READ_SHARE_GROUP_STATE, ReadShareGroupStateHandler::new),
          state(ApiKey.WRITE_SHARE_GROUP_STATE, WriteShareGroupStateHandler::new),
          state(ApiKey.DELETE_SHARE_GROUP_STATE, DeleteShareGroupStateHandler::new),
          state(ApiKey.READ_SHARE_GROUP_STATE_SUMMARY, ReadShareGroupStateSummaryHandler::new));

  private ShareApis() {}

  private static ApiHandler<?> fetch(BrokerParts it) {
    return new ShareFetchHandler(
        sharesOf(it), it.shareGate(), it.image(), it.listeners(), it.config().fetchMaxBytes());
  }

  private static ApiHandler<?> acknowledge(BrokerParts it) {
    return new ShareAcknowledgeHandler(sharesOf(it), it.shareGate(), it.image(), it.listeners());
  }

  private static ApiRow<BrokerParts> state(
      ApiKey key, Function<HostedCoordinators<ShareCoordinator>, ApiHandler<?>> handler) {
    return row(key, it -> handler.apply(sharesOf(it).coordinators()));
  }

  private static ApiRow<BrokerParts> row(ApiKey key, Function<BrokerParts, ApiHandler<?>> handler) {
    return broker(key, handler).when(it -> it.coordination().shares().isPresent());
  }

  private static HostedShares sharesOf(BrokerParts it) {
    return it.coordination().shares().orElseThrow();
  }
}
