package io.barnabas.broker.handler;

import static io.barnabas.broker.access.ApiPermissions.TO_ACT_AS_BROKER;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.console.figures.SyncTimes;
import io.barnabas.environment.Internal;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import java.util.function.Supplier;

/**
 * Handles {@link SyncTimes} requests from other brokers and from {@code doctor}.
 *
 * @param others handles all other DescribeLogDirs requests
 */
@Internal
public record SyncTimesHandler(Supplier<SyncTimes> times, ApiHandler<DescribeLogDirsRequest> others)
    implements ApiHandler<DescribeLogDirsRequest> {
  @Override
  public void handle(Call<DescribeLogDirsRequest> call) {
    Rights rights = call.rights();
    if (SyncTimes.areAskedIn(call.request())
        && (rights.coverCluster(TO_ACT_AS_BROKER) || rights.allowOnCluster())) {
      call.answer(times.get().response());
    } else {
      others.handle(call);
    }
  }
}
