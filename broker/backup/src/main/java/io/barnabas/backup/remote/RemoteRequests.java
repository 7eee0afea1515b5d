package io.barnabas.backup.remote;

import io.barnabas.backup.Backup;
import io.barnabas.backup.PointRequests;
import io.barnabas.backup.SeedRequests;
import io.barnabas.broker.handler.DescribeLogDirsHandler;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.observability.status.BackupStatus;
import io.barnabas.observability.status.RemoteStatus;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.backup.PointRequest;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.primitive.TaggedFields;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Serves the requests about the bucket, which travel in tagged fields of Kafka's APIs. */
record RemoteRequests(
    Backup backup, SeedRequests seeds, RemoteMetrics metrics, DescribeLogDirsHandler logDirs) {

  List<RequestHook<?>> hooks() {
    return List.of(
        new RequestHook<>(ApiKey.WRITE_TXN_MARKERS, this::serveBroker),
        new RequestHook<>(ApiKey.DESCRIBE_LOG_DIRS, this::describeLogDirs));
  }

  private void serveBroker(
      Call<WriteTxnMarkersRequest> call, ApiHandler<WriteTxnMarkersRequest> next) {
    Optional<PointRequest> point = PointRequests.askedIn(call.request());
    if (point.isPresent()) {
      call.answer(backup.requests().serve(call, point.get()));
      return;
    }
    Optional.of(call.request())
        .filter(it -> it.markers().isEmpty() && call.rights().allowOnCluster())
        .flatMap(it -> backup.serve(call.shard(), it).or(() -> seeds.serve(call.shard(), it)))
        .ifPresentOrElse(call::answer, () -> next.handle(call));
  }

  private void describeLogDirs(
      Call<DescribeLogDirsRequest> call, ApiHandler<DescribeLogDirsRequest> next) {
    if (TaggedFields.has(call.request().unknownTaggedFields(), RemoteStatus.TAG)) {
      logDirs.handle(call, response -> withStatus(call, response));
    } else {
      next.handle(call);
    }
  }

  private CompletionStage<DescribeLogDirsResponse> withStatus(
      Call<DescribeLogDirsRequest> call, DescribeLogDirsResponse response) {
    return BackupStatus.askedIn(call.request().unknownTaggedFields())
        .map(untilMs -> metrics.points(call.shard(), untilMs).thenApply(BackupStatus::encode))
        .orElseGet(
            () ->
                metrics
                    .status(call.shard(), DescribeLogDirsHandler.asked(call.request().topics()))
                    .thenApply(RemoteStatus::encode))
        .thenApply(field -> response.unknownTaggedFields(List.of(field)));
  }
}
