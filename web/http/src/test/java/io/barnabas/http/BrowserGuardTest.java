package io.barnabas.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrowserGuardTest {
  private Site site = Site.DIRECT;

  private static RequestHead head(String method, String... headers) {
    HttpRequest request =
        new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(method), "/");
    for (int i = 0; i < headers.length; i += 2) {
      request.headers().add(headers[i], headers[i + 1]);
    }
    return RequestHead.of(request);
  }

  private @Nullable String refusal(String method, String... headers) {
    return head(method, headers)
        .refusalBy(site.guard(InetAddress.getLoopbackAddress(), "console"))
        .orElse(null);
  }

  private Sender sender(String peer, String... headers) {
    return new Sender(
        head("GET", headers),
        InetAddress.ofLiteral(peer),
        InetAddress.ofLiteral("192.0.2.1"),
        false,
        Optional.empty(),
        site);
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

  private boolean isFromHere(String visitor, String... headers) {
    return sender(visitor, headers).isLocal();
  }

  @Test
  void onlyWhoComesStraightFromThisMachineIsHere() {
    assertThat(isFromHere("127.0.0.1", "Host", "localhost:8048")).isTrue();
    assertThat(isFromHere("192.0.2.1", "Host", "192.0.2.1:8048")).isTrue();

    assertThat(isFromHere("192.0.2.7", "Host", "localhost:8048")).isFalse();
    assertThat(isFromHere("127.0.0.1", "Host", "evil.example:8048")).isFalse();
    assertThat(isFromHere("127.0.0.1", "Host", "localhost", "X-Forwarded-For", "192.0.2.7"))
        .isFalse();
  }

  @Test
  void nobodyIsHereOnceAProxyIsConfiguredOrHasReplacedTheHost() {
    assertThat(isFromHere("127.0.0.1", "Host", "localhost", "Origin", "http://example.org"))
        .isFalse();
    site = Site.of("console", "https://example.org", "");
    assertThat(isFromHere("127.0.0.1", "Host", "localhost")).isFalse();
    site = Site.of("console", "", "10.0.0.1");
    assertThat(isFromHere("127.0.0.1", "Host", "localhost")).isFalse();
  }

  @Test
  void thePublicUrlIsTheOnlyOtherNameAndOrigin() {
    site = Site.of("console", "HTTPS://Example.org:443/kafka/", "");
    assertThat(site.prefix()).isEqualTo("/kafka");
    assertThat(site.withoutPrefix("/kafka/topics")).isEqualTo("/topics");
    assertThat(site.withoutPrefix("/kafkaesque")).isEqualTo("/kafkaesque");
    assertThat(refusal("POST", "Host", "example.org", "Origin", "https://example.org")).isNull();
    assertThat(refusal("POST", "Host", "127.0.0.1:1", "Origin", "https://example.org")).isNull();
    assertThat(refusal("POST", "Host", "127.0.0.1:1", "Origin", "http://example.org")).isNotNull();
    assertThat(refusal("GET", "Host", "example.org.evil.example")).contains("console.public.url");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "10.1.1.1  | 192.0.2.7                      | 192.0.2.7",
        "10.1.1.1  | 1.1.1.1, 192.0.2.7:5, 10.2.2.2 | 192.0.2.7",
        "::1       | [2001:db8::7]:443              | 2001:db8::7",
        "10.1.1.1  | 2001:db8::7                    | 2001:db8::7",
        "10.1.1.1  | 1.1.1.1, unknown               | 10.1.1.1",
        "10.1.1.1  | ''                             | 10.1.1.1",
        "192.0.2.9 | 1.1.1.1                        | 192.0.2.9"
      })
  void onlyTrustedProxiesNameTheClient(String peer, String forwarded, String client) {
    site = Site.of("http", "", "10.0.0.0/8, ::1");
    assertThat(sender(peer, "X-Forwarded-For", forwarded).address())
        .isEqualTo(InetAddress.ofLiteral(client));
  }

  /** A browser drops a secure cookie that comes over plain HTTP. */
  @ParameterizedTest
  @CsvSource({
    "http://example.org, http://example.org, true, false",
    "https://example.org, https://example.org, false, true",
    "http://example.org, https://localhost, true, true",
    "'', '', true, true"
  })
  void aBrowserAtThePublicUrlIsEncryptedAsThatSays(
      String url, String origin, boolean hasTls, boolean isEncrypted) {
    InetAddress here = InetAddress.getLoopbackAddress();
    Sender sender =
        new Sender(
            head("POST", "Origin", origin),
            here,
            here,
            hasTls,
            Optional.empty(),
            Site.of("console", url, ""));
    assertThat(sender.isEncrypted()).isEqualTo(isEncrypted);
  }

  @Test
  void malformedSettingsAreNamed() {
    for (String url :
        List.of(
            "example.org",
            "ftp://a",
            "http://a/\"><",
            "http://a/b?c",
            "http://u:p@a",
            "http://a/..")) {
      assertThatThrownBy(() -> Site.of("http", url, "")).hasMessageStartingWith("http.public.url");
    }
    for (String range : List.of("proxy.example", "10.0.0.0/33", "10.0.0.0/", "*", "10")) {
      assertThatThrownBy(() -> Site.of("http", "", range))
          .hasMessageContaining("trusted.proxies: " + range);
    }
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
