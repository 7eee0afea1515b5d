package io.barnabas.console.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SiteGuardTest {
  private final SiteGuard guard = new SiteGuard(InetAddress.getLoopbackAddress());

  private @Nullable String refusal(String method, String... headers) {
    Headers given = new Headers();
    for (int i = 0; i < headers.length; i += 2) {
      given.set(headers[i], headers[i + 1]);
    }
    return guard.refusal(method, given);
  }

  @Test
  void ownPagesAndProgramsMayAsk() {
    assertThat(refusal("GET", "Host", "localhost:8048")).isNull();
    assertThat(refusal("GET", "Host", "[::1]:8048")).isNull();
    assertThat(
            refusal(
                "POST",
                "Host",
                "localhost:8048",
                "Origin",
                "http://localhost:8048",
                "Sec-Fetch-Site",
                "same-origin"))
        .isNull();
  }

  private static boolean isFromHere(String visitor, String... headers) throws UnknownHostException {
    Headers given = new Headers();
    for (int i = 0; i < headers.length; i += 2) {
      given.set(headers[i], headers[i + 1]);
    }
    return SiteGuard.isFromHere(
        InetAddress.getByName(visitor), InetAddress.getByName("192.0.2.1"), "HTTP/1.1", given);
  }

  @Test
  void onlyWhoComesStraightFromThisMachineIsHere() throws UnknownHostException {
    assertThat(isFromHere("127.0.0.1", "Host", "localhost:8048")).isTrue();
    assertThat(isFromHere("192.0.2.1", "Host", "192.0.2.1:8048")).isTrue();

    assertThat(isFromHere("192.0.2.7", "Host", "localhost:8048")).isFalse();
    assertThat(isFromHere("127.0.0.1", "Host", "evil.example:8048")).isFalse();
    assertThat(isFromHere("127.0.0.1", "Host", "localhost", "X-Forwarded-For", "192.0.2.7"))
        .isFalse();
  }

  @Test
  void otherSitesMayNot() {
    assertThat(refusal("POST", "Host", "localhost:8048", "Origin", "http://evil.example"))
        .isNotNull();
    assertThat(refusal("POST", "Host", "localhost:8048", "Origin", "http://localhost:3000"))
        .isNotNull();
    assertThat(refusal("POST", "Host", "localhost:8048", "Origin", "null")).isNotNull();
    assertThat(refusal("GET", "Host", "localhost:8048", "Sec-Fetch-Site", "cross-site"))
        .isNotNull();
  }

  @Test
  void aForeignNameThatLeadsHereIsNotBelieved() {
    assertThat(refusal("GET", "Host", "evil.example:8048")).isNotNull();
    assertThat(refusal("GET")).isNotNull();
  }

  @Test
  void aLinkOnAnotherPageMayBeFollowedButNotPostTo() {
    String[] navigation = {
      "Host", "localhost:8048", "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate"
    };
    assertThat(refusal("GET", navigation)).isNull();
    assertThat(refusal("POST", navigation)).isNotNull();
  }
}
