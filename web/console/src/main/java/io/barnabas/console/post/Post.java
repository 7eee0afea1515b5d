package io.barnabas.console.post;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Posts texts to channels, once. A {@link Courier} tries again. */
public final class Post {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private Post() {}

  /**
   * Posts a test in the channel's language.
   *
   * @throws IOException if it does not arrive
   */
  public static void test(Channel channel) throws IOException {
    to(
        channel,
        channel.isChinese()
            ? "这是 Barnabas 的测试消息，告警将发送到这里。"
            : "This is a test of Barnabas. Alerts will come here.");
  }

  /**
   * Posts a text.
   *
   * @throws IOException if the other side can't be reached or refuses it; the message says so
   */
  public static void to(Channel channel, String text) throws IOException {
    to(channel, text, List.of());
  }

  static void to(Channel channel, String text, List<Notice> notices) throws IOException {
    if (channel.kind() == Channel.Kind.EMAIL) {
      Mail.send(MailAddress.parse(channel.target()), channel.certificate(), text, TIMEOUT);
      return;
    }
    Map<String, Object> body = new HashMap<>(channel.bodyOf(text));
    if (channel.kind() == Channel.Kind.WEBHOOK) {
      body.put("alerts", notices.stream().map(Post::fieldsOf).toList());
    }
    Webhook.post(channel, body, TIMEOUT);
  }

  /** Mails a text to some of a channel's receivers. */
  static void toSome(Channel channel, List<String> receivers, String text) throws IOException {
    Mail.send(
        MailAddress.parse(channel.target()).only(receivers), channel.certificate(), text, TIMEOUT);
  }

  private static Map<String, Object> fieldsOf(Notice notice) {
    return Map.of(
        "kind", notice.kind(),
        "about", notice.about(),
        "status", notice.isResolved() ? "resolved" : "firing",
        "atMs", notice.atMs());
  }
}
