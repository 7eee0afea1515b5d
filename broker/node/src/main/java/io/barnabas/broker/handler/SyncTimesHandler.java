package io.barnabas.broker.handler;

import static io.barnabas.broker.access.ApiPermissions.TO_ACT_AS_BROKER;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.observability.status.DiskUsage;
import io.barnabas.observability.status.SyncTimes;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import java.util.List;

/**
 * Handles the requests for {@link SyncTimes} and {@link DiskUsage}.
 *
 * @param others handles all other DescribeLogDirs requests
 */
public record SyncTimesHandler(
    SyncTimes.Source times, List<String> logDirs, ApiHandler<DescribeLogDirsRequest> others)
    implements ApiHandler<DescribeLogDirsRequest> {
  @Override
  public void handle(Call<DescribeLogDirsRequest> call) {
    Rights rights = call.rights();
    if (SyncTimes.areAskedIn(call.request())
        && (rights.coverCluster(TO_ACT_AS_BROKER) || rights.allowOnCluster())) {
      call.answer(
          times
              .get(call.shard(), SyncTimes.wantsProbeFirst(call.request()))
              .thenApply(SyncTimes::response));
    } else if (DiskUsage.isAskedIn(call.request()) && rights.allowOnCluster()) {
      call.answer(DiskUsage.response(DiskUsage.of(call.shard(), logDirs)));
    } else {
      others.handle(call);
    }
  }
}
