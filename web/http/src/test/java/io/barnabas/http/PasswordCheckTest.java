package io.barnabas.http;

import static io.barnabas.http.PasswordCheck.Result.ACCEPTED;
import static io.barnabas.http.PasswordCheck.Result.REMEMBERED;
import static io.barnabas.http.PasswordCheck.Result.THROTTLED;
import static io.barnabas.http.PasswordCheck.Result.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PasswordCheckTest {
  private final AtomicInteger hashes = new AtomicInteger();
  private String password = "secret";
  private Instant now = Instant.EPOCH;
  private final PasswordCheck<String> passwords = new PasswordCheck<>(() -> now);

  private PasswordCheck.Result check(String user, String given) {
    return check("address of " + user, user, given);
  }

  private PasswordCheck.Result check(String address, String user, String given) {
    return passwords
        .check(
            address,
            user,
            given,
            password,
            () -> {
              hashes.incrementAndGet();
              return Optional.of(user).filter(_ -> given.equals(password));
            })
        .result();
  }

  @Test
  void aPasswordIsHashedOnceUntilItChanges() {
    assertThat(check("ann", "secret")).isEqualTo(ACCEPTED);
    assertThat(check("ann", "secret")).isEqualTo(REMEMBERED);
    assertThat(hashes).hasValue(1);
    password = "new";
    assertThat(check("ann", "secret")).isEqualTo(WRONG);
    assertThat(check("ann", "new")).isEqualTo(ACCEPTED);
  }

  @Test
  void afterTenWrongPasswordsEvenTheRightOneWaitsButNoOtherUser() {
    check("ann", "secret");
    for (int i = 0; i < 10; i++) {
      check("ann", "guess" + i);
    }
    assertThat(check("ann", "secret")).isEqualTo(THROTTLED);
    assertThat(check("bob", "secret")).isEqualTo(ACCEPTED);
    now = now.plusSeconds(60);
    assertThat(check("ann", "secret")).isEqualTo(REMEMBERED);
  }

  @Test
  void guessingManyNamesStopsHashingButNotThoseWhoAreIn() {
    check("ann", "secret");
    for (int i = 0; i < 500; i++) {
      check("user" + i, "guess");
    }
    assertThat(hashes).hasValue(101);
    assertThat(check("ann", "secret")).isEqualTo(REMEMBERED);
  }

  @Test
  void theLeastRecentlyUsedIsForgotten() {
    for (int i = 0; i <= PasswordCheck.MAX_REMEMBERED; i++) {
      check("user" + i, "secret");
    }
    assertThat(check("user1", "secret")).isEqualTo(REMEMBERED);
    assertThat(check("user0", "secret")).isEqualTo(ACCEPTED);
  }

  @Test
  void oneAddressBlocksNoOther() {
    for (int i = 0; i < 500; i++) {
      check("10.0.0.1", "user" + i, "guess");
    }

    assertThat(check("10.0.0.1", "ann", "secret")).isEqualTo(THROTTLED);
    assertThat(check("10.0.0.2", "ann", "secret")).isEqualTo(ACCEPTED);
  }
}
