package io.barnabas.console.post;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * The notices that are sent together in one message.
 *
 * @param end the outbox position after the last notice
 */
record NoticeBatch(Channel channel, String text, List<Notice> notices, long end) {
  /** A notice that is delayed by more than this is prefixed with its original time. */
  private static final long LATE_MS = 60_000;

  /**
   * Takes as many notices as fit into a message.
   *
   * @param label names the sender
   * @param waiting the notices from position {@code start} on
   * @param dropped how many earlier notices were dropped undelivered
   */
  static NoticeBatch of(
      Channel channel,
      String label,
      List<Notice> waiting,
      long start,
      long dropped,
      long nowMs,
      int maxNotices) {
    List<String> lines = new ArrayList<>();
    if (dropped > 0) {
      lines.add(
          channel.isChinese()
              ? "有 %d 条较早的告警未能送达，已被丢弃。".formatted(dropped)
              : "%d earlier notifications were dropped undelivered.".formatted(dropped));
    }
    List<Notice> taken = new ArrayList<>();
    long end = start;
    int bytes = 0;
    for (Notice notice : waiting) {
      if (!notice.isSilent()) {
        String line = shortened(line(channel, notice, nowMs), maxBytes(channel.kind()));
        bytes += line.getBytes(StandardCharsets.UTF_8).length + 1;
        if ((bytes > maxBytes(channel.kind()) && !taken.isEmpty()) || taken.size() == maxNotices) {
          break;
        }
        lines.add(line);
        taken.add(notice);
      }
      end++;
    }
    return new NoticeBatch(channel, label + String.join("\n", lines), taken, end);
  }

  /** Stands in for one notice whose text the channel refuses. */
  NoticeBatch substitute(String label) {
    Notice it = notices.getFirst();
    String english =
        "Alert %s is %s. This channel refused its text, which the console has."
            .formatted(it.kind(), it.isResolved() ? "resolved" : "firing");
    String chinese =
        "告警 %s %s。此渠道拒收了其内容，请在控制台查看。".formatted(it.kind(), it.isResolved() ? "已恢复" : "已触发");
    return new NoticeBatch(
        channel,
        label + (channel.isChinese() ? chinese : english),
        List.of(
            new Notice(
                it.name(), it.kind(), "", it.isResolved(), it.atMs(), english, chinese, false)),
        end);
  }

  private static String shortened(String line, int maxBytes) {
    CharBuffer chars = CharBuffer.wrap(line);
    StandardCharsets.UTF_8
        .newEncoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .encode(chars, ByteBuffer.allocate(maxBytes), true);
    return chars.hasRemaining() ? line.substring(0, chars.position()) + "..." : line;
  }

  private static String line(Channel channel, Notice notice, long nowMs) {
    String text = channel.isChinese() ? notice.chineseText() : notice.text();
    return nowMs - notice.atMs() > LATE_MS
        ? Instant.ofEpochMilli(notice.atMs()).truncatedTo(ChronoUnit.SECONDS) + " " + text
        : text;
  }

  /**
   * WeChat takes text of up to 2,048 bytes. The limit leaves room for the label and the line about
   * dropped notices.
   */
  private static int maxBytes(Channel.Kind kind) {
    return switch (kind) {
      case WECHAT -> 1_800;
      case DINGTALK, SLACK -> 15_000;
      case WEBHOOK, EMAIL -> 60_000;
    };
  }
}
