package io.barnabas.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a controller whose policy rejects every change after 9 simulated seconds. */
class ChangePolicyTest {
  private static final String KNOWN = "balancer.known.brokers";
  private final ControllerFixture fixture = new ControllerFixture();
  private int reviews;

  @BeforeEach
  void loadPolicy() {
    fixture.policy =
        Optional.of(
            (_, _) -> {
              reviews++;
              var verdict = new CompletableFuture<>();
              fixture
                  .simulation
                  .shard()
                  .timers()
                  .schedule(
                      9_000,
                      () ->
                          verdict.completeExceptionally(
                              new RefusedException(ErrorCode.POLICY_VIOLATION, "no")));
              return verdict;
            });
    fixture.crashAndReopen();
  }

  private static Command.IncrementalAlterConfigs set(String name, String value) {
    var all =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType(ConfigResource.Type.BROKER.id())
            .resourceName("")
            .configs(
                List.of(
                    new IncrementalAlterConfigsRequest.AlterableConfig().name(name).value(value)));
    return new Command.IncrementalAlterConfigs(
        new IncrementalAlterConfigsRequest().resources(List.of(all)));
  }

  @Test
  void onlyUpkeepAndTheFirstClaimPass() {
    fixture.simulation.await(() -> fixture.controller.submitUnreviewed(set(KNOWN, "1")));
    fixture.run(set(BucketClaim.OWNER_ID, "own"));
    fixture.run(set(BucketClaim.GENERATION, "1"));
    fixture.run(set(BucketClaim.SEQUENCE, "1"));
    fixture.run(set(BucketClaim.SEQUENCE, "0"));
    assertThat(reviews).isZero();

    fixture.run(set(KNOWN, "2"));
    fixture.run(set(BucketClaim.GENERATION, "0"));
    var dropsTheRest =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType(ConfigResource.Type.BROKER.id())
            .resourceName("")
            .configs(
                List.of(
                    new AlterConfigsRequest.AlterableConfig()
                        .name(BucketClaim.OWNER_ID)
                        .value("own")));
    fixture.simulation.await(
        () -> fixture.controller.submitUnreviewed(set("log.retention.ms", "8")));
    fixture.run(
        new Command.AlterConfigs(new AlterConfigsRequest().resources(List.of(dropsTheRest))));
    assertThat(reviews).isEqualTo(3);
    assertThat(fixture.controller.image().storedConfigs(ConfigResource.ALL_BROKERS))
        .isEqualTo(
            Map.of(
                KNOWN,
                "1",
                "log.retention.ms",
                "8",
                BucketClaim.OWNER_ID,
                "own",
                BucketClaim.SEQUENCE,
                "1",
                BucketClaim.GENERATION,
                "1"));
  }

  @Test
  void changesDoNotPileUpBehindASlowPolicy() {
    for (int i = 0; i < 100; i++) {
      var _ = fixture.submit(set(KNOWN, "1"));
    }
    assertThat(fixture.run(set(KNOWN, "1")).responses().getFirst().errorCode())
        .isEqualTo(ErrorCode.REQUEST_TIMED_OUT.code());
    assertThat(reviews).isEqualTo(4);
  }
}
