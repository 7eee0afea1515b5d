package io.barnabas.metadata.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.token.TokenTerms;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.CreateDelegationTokenRequest;
import io.barnabas.protocol.message.CreateDelegationTokenResponse;
import io.barnabas.protocol.message.ExpireDelegationTokenRequest;
import io.barnabas.protocol.message.RenewDelegationTokenRequest;
import java.util.List;
import java.util.UUID;

class TokenOfficeTest {
  private static final TokenTerms TERMS = new TokenTerms("secret", 100, 250, 50);
  private static final Principal ANN = Principal.ofUser("ann");

  private ClusterImage image = ClusterImage.empty("c");
  private long nowMs;

  private TokenOffice office() {
    return new TokenOffice(TERMS, image.tokens().values(), nowMs);
  }

  private <R> R commit(ControllerResult<R> result) {
    ImageDelta delta = new ImageDelta(image);
    result.records().forEach(delta::replay);
    image = delta.apply();
    return result.response();
  }

  private CreateDelegationTokenResponse create(long lifetimeMs) {
    return commit(
        office()
            .create(
                new CreateDelegationTokenRequest().maxLifetimeMs(lifetimeMs),
                ANN,
                new UUID(0, nowMs)));
  }

  @Property(tries = 200)
  void noWishMakesATokenOutliveItsLimitOrComeBack(Draw draw) {
    long lifetimeMs = draw.anyLong();
    List<Long> wishesMs = draw.list(0, 255, draw::anyLong);
    nowMs += 1_000;
    CreateDelegationTokenResponse made = create(lifetimeMs);
    assertThat(image.tokens()).as("the old ones are cleared away").hasSize(1);
    boolean wasOver = false;
    for (long wishMs : wishesMs) {
      nowMs += Math.floorMod(wishMs, 70);
      if (wishMs % 3 == 0) {
        commit(
            office()
                .expire(
                    new ExpireDelegationTokenRequest().hmac(made.hmac()).expiryTimePeriodMs(wishMs),
                    ANN));
      } else {
        commit(
            office()
                .renew(
                    new RenewDelegationTokenRequest().hmac(made.hmac()).renewPeriodMs(wishMs),
                    ANN));
      }
      boolean isOver = image.tokens().values().stream().allMatch(it -> it.expiryMs() < nowMs);
      assertThat(isOver || (!wasOver && nowMs <= made.issueTimestampMs() + 250)).isTrue();
      wasOver = isOver;
    }
  }
}
