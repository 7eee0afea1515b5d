package io.barnabas.console.post;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Delivers to a webhook over HTTP. Pauses are recorded instead of slept. */
class CourierTest {
  private final Receiver receiver = new Receiver();
  private final Outbox outbox = new Outbox(Outbox.Saved.EMPTY);
  private final List<Long> pausesMs = new CopyOnWriteArrayList<>();
  private final Courier courier = new Courier(outbox, "", () -> {}, (_, ms) -> pausesMs.add(ms));

  CourierTest() throws IOException {}

  @AfterEach
  void stop() {
    courier.close();
    receiver.close();
  }

  private static List<Notice> notices(int count, boolean isSilent) {
    long nowMs = Long.MAX_VALUE; // so that no notice counts as late
    return IntStream.range(0, count)
        .mapToObj(
            i -> new Notice("n", "K", "g" + i, false, nowMs, "alert " + i, "告警 " + i, isSilent))
        .toList();
  }

  private void post(Channel.Kind kind, String options, int count) {
    outbox.setChannels(List.of(new Channel(1, kind, receiver.url() + options)));
    outbox.add(notices(count, false));
    courier.wake();
  }

  @Test
  void aWebhookThatWasDownGetsAllThirtyInOneMessage() throws InterruptedException {
    IntStream.range(0, 7).forEach(_ -> receiver.refuseOnce(503, "away"));
    post(Channel.Kind.WEBHOOK, "", 30);

    Receiver.Message message = receiver.next();
    assertThat(message.text().lines()).hasSize(30).startsWith("alert 0").endsWith("alert 29");
    assertThat(message.body().get("alerts")).hasSize(30);
    assertThat(message.body().at("/alerts/0/status").asText()).isEqualTo("firing");
    assertThat(pausesMs).startsWith(1_000L, 2_000L, 4_000L, 8_000L, 16_000L, 30_000L, 30_000L);
  }

  @Test
  void dingTalksRateLimitLosesNothing() throws InterruptedException {
    receiver.refuseOnce(200, "{\"errcode\":130101,\"errmsg\":\"send too fast\"}");
    receiver.refuseOnce(200, "{\"errcode\":310000,\"errmsg\":\"sign not match\"}");
    post(Channel.Kind.DINGTALK, "?access_token=t#secret=SECabc&language=zh", 30);

    Receiver.Message message = receiver.next();
    assertThat(message.text().lines()).hasSize(30).startsWith("Barnabas: 告警 0");
    assertThat(message.query()).matches("access_token=t&timestamp=\\d+&sign=[\\w%]+");
    assertThat(pausesMs).startsWith(60_000L, 2_000L);
  }

  @Test
  void retryAfterIsObeyed() throws InterruptedException {
    receiver.refuseOnce(429, "slow down");
    post(Channel.Kind.SLACK, "", 1);

    assertThat(receiver.next().text()).isEqualTo("alert 0");
    assertThat(pausesMs).startsWith(7_000L);
  }

  @Test
  void whatIsTooMuchForOneMessageComesInOrderAndWhatWasDroppedIsTold() throws InterruptedException {
    post(Channel.Kind.WECHAT, "", Outbox.MAX_NOTICES + 5);

    List<String> lines = new ArrayList<>();
    while (lines.size() <= Outbox.MAX_NOTICES) {
      String text = receiver.next().text();
      assertThat(text.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(2_048);
      lines.addAll(text.substring("Barnabas: ".length()).lines().toList());
    }
    assertThat(lines.removeFirst()).isEqualTo("5 earlier notifications were dropped undelivered.");
    assertThat(lines).isEqualTo(IntStream.range(5, 1_005).mapToObj(i -> "alert " + i).toList());
  }

  @Test
  void aNewChannelGetsNothingOldAndNoChannelWhatIsSilenced() {
    Channel channel = new Channel(1, Channel.Kind.WEBHOOK, receiver.url());
    outbox.add(notices(3, false));
    outbox.setChannels(List.of());
    outbox.setChannels(List.of(channel));
    outbox.add(notices(Outbox.MAX_NOTICES + 1, true));
    assertThat(outbox.next(channel, "", 0, 9)).isEmpty();

    outbox.add(notices(1, false));
    assertThat(outbox.next(channel, "", 0, 9).orElseThrow().text()).isEqualTo("alert 0");
  }

  @Test
  void aLateNoticeSaysWhenItHappened() {
    Channel channel = new Channel(1, Channel.Kind.WEBHOOK, receiver.url());
    outbox.setChannels(List.of(channel));
    outbox.add(List.of(new Notice("n", "K", "", false, 0, "alert", "", false)));
    assertThat(outbox.next(channel, "far: ", 3_600_000, 9).orElseThrow().text())
        .isEqualTo("far: 1970-01-01T00:00:00Z alert");
  }

  @Test
  void aNoticeThatIsRefusedForGoodBlocksNoOther() throws InterruptedException {
    receiver.refuseAllWith("alert 20");
    post(Channel.Kind.WECHAT, "", 30);

    List<String> lines = new ArrayList<>();
    while (lines.size() < 30) {
      lines.addAll(receiver.next().text().substring("Barnabas: ".length()).lines().toList());
    }

    assertThat(lines.remove(20)).startsWith("Alert K is firing. This channel refused its text");
    assertThat(lines)
        .isEqualTo(
            IntStream.range(0, 30).filter(i -> i != 20).mapToObj(i -> "alert " + i).toList());
  }

  @Test
  void aChannelThatRefusedEverythingLosesNothing() throws InterruptedException {
    IntStream.range(0, 11).forEach(_ -> receiver.refuseOnce(403, "no"));
    post(Channel.Kind.WEBHOOK, "", 4);

    List<String> lines = new ArrayList<>();
    while (!lines.contains("alert 3")) {
      lines.addAll(receiver.next().text().lines().toList());
    }

    assertThat(lines).containsSubsequence("alert 0", "alert 1", "alert 2", "alert 3");
  }

  @Test
  void oneLongNoticeIsShortenedToFit() throws InterruptedException {
    outbox.setChannels(List.of(new Channel(1, Channel.Kind.WECHAT, receiver.url())));
    outbox.add(
        List.of(new Notice("n", "K", "", false, Long.MAX_VALUE, "消".repeat(3_000), "", false)));
    courier.wake();

    String text = receiver.next().text();

    assertThat(text.getBytes(StandardCharsets.UTF_8)).hasSizeBetween(1_700, 2_048);
    assertThat(text).endsWith("消...");
  }
}
