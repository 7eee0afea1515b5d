package io.barnabas.console.post;

import io.barnabas.console.outgoing.Url;
import io.barnabas.console.web.BadRequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Somewhere that alerts are posted to.
 *
 * @param id negative for one from the broker's settings
 * @param url for mail {@code smtp://user:password@server:587/?to=somebody@example.org}, else the
 *     address of a program. Its fragment is never sent, and has the options: {@code
 *     #language=zh&secret=SEC...}
 */
public record Channel(long id, Kind kind, String url) {
  /** As much as the database's column holds. */
  private static final int MAX_URL_CHARS = 2_000;

  /** A comma and white space before a mail address begin no new channel. */
  private static final String BETWEEN_RECEIVERS = "[,;]\\s+(?=[^\\s=:@]+@)";

  /** What the other side understands. */
  public enum Kind {
    /** Any program: the text, and what it is about. */
    WEBHOOK,
    EMAIL,
    SLACK,
    /** The form that DingTalk and WeChat share. */
    DINGTALK,
    WECHAT
  }

  /**
   * Reads a setting: {@code kind=url}, with white space between several.
   *
   * @throws BadRequestException if one is none; the message has no address in it
   */
  public static List<Channel> parseAll(String setting) {
    List<Channel> channels = new ArrayList<>();
    for (String entry : setting.strip().replaceAll(BETWEEN_RECEIVERS, ",").split("\\s+", -1)) {
      if (!entry.isEmpty()) {
        channels.add(parse(channels.size() + 1, entry));
      }
    }
    return List.copyOf(channels);
  }

  private static Channel parse(int number, String entry) {
    String[] parts = entry.split("=", 2);
    String kind = parts[0].toUpperCase(Locale.ROOT);
    try {
      if (parts.length < 2 || !kind.matches("WEBHOOK|EMAIL|SLACK|DINGTALK|WECHAT")) {
        throw new BadRequestException(
            "write webhook=, email=, slack=, dingtalk= or wechat= before its address");
      }
      if (parts[1].matches("(?i).*[,;](webhook|email|slack|dingtalk|wechat)=\\w+://.*|.*[,;]")) {
        throw new BadRequestException("put white space between channels, not a comma");
      }
      Channel channel = new Channel(-number, Kind.valueOf(kind), parts[1]);
      channel.check();
      return channel;
    } catch (BadRequestException e) {
      throw new BadRequestException("channel " + number + ": " + e.getMessage());
    }
  }

  /**
   * Checks the address.
   *
   * @throws BadRequestException if it is none for this kind
   */
  public void check() {
    if (url.length() > MAX_URL_CHARS) {
      throw new BadRequestException("an address has " + MAX_URL_CHARS + " characters at most");
    }
    try {
      Url target = target();
      if (kind == Kind.EMAIL) {
        MailAddress.parse(target);
      } else if (target.path().matches("(?i).*[,;]((%20)*|\\w+=)https?://.*")) {
        throw new BadRequestException("a channel has one address; add a channel for each");
      }
      checkOptions();
    } catch (IllegalArgumentException e) {
      throw new BadRequestException(String.valueOf(e.getMessage()));
    }
  }

  private void checkOptions() {
    if (!Set.of("language", "secret", "certificate").containsAll(options().keySet())) {
      throw new BadRequestException("the options behind # are language, secret and certificate");
    }
    if (!options().getOrDefault("language", "en").matches("en|zh")) {
      throw new BadRequestException("the language is en or zh");
    }
    if (!secret().isEmpty() && kind != Kind.DINGTALK) {
      throw new BadRequestException("only DingTalk takes a signing secret");
    }
  }

  /** As it may be shown: without a password. */
  public Channel withoutPassword() {
    return new Channel(
        id,
        kind,
        url.replaceFirst("//([^:/?#]*):[^/?#]*@", "//$1:…@")
            .replaceAll("([#&]secret=)[^&]*", "$1…"));
  }

  /** Where requests go. */
  Url target() {
    return Url.parse(url, kind == Kind.EMAIL ? "smtp" : "http");
  }

  /** Empty if the JVM's certificate authorities decide. */
  String certificate() {
    return target().certificate();
  }

  boolean isChinese() {
    return "zh".equals(options().get("language"));
  }

  /** Empty if requests are not signed. */
  String secret() {
    return options().getOrDefault("secret", "");
  }

  private Map<String, String> options() {
    return Url.optionsOf(url.contains("#") ? url.split("#", 2)[1] : "");
  }

  /** The body for a text, in the form that this kind wants. */
  Map<String, Object> bodyOf(String text) {
    return switch (kind) {
      case WEBHOOK, EMAIL -> Map.of("source", "barnabas", "text", text);
      // Anybody may name a group <!channel>.
      case SLACK ->
          Map.of("text", text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
      // DingTalk's robots take only what has a word that was agreed upon; Barnabas can be it.
      case DINGTALK, WECHAT ->
          Map.of("msgtype", "text", "text", Map.of("content", "Barnabas: " + text));
    };
  }

  /** For logs: the address of a webhook is its password. */
  @Override
  public String toString() {
    return kind + " channel " + id;
  }
}
