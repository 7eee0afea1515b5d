package io.barnabas.console.post;

import io.barnabas.console.web.BadRequestException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A mail server, and who gets the mail.
 *
 * @param isEncrypted whether the connection is encrypted from its beginning; else as soon as the
 *     server offers it
 * @param user empty for a server that wants none
 */
record MailAddress(
    String server,
    int port,
    boolean isEncrypted,
    String user,
    String password,
    String from,
    List<String> to) {
  private static final int SMTP_PORT = 587;
  private static final int SMTPS_PORT = 465;

  /**
   * Reads {@code smtp://user:password@server:port/?to=a@example.org,b@example.org&from=...}, or the
   * same with smtps.
   *
   * @throws BadRequestException if something is missing
   */
  static MailAddress parse(URI address) {
    boolean isEncrypted = "smtps".equals(address.getScheme()) || address.getPort() == SMTPS_PORT;
    if (!String.valueOf(address.getScheme()).matches("smtps?") || address.getHost() == null) {
      throw new BadRequestException(
          "a mail address is written smtp://user:password@server:587/?to=somebody@example.org");
    }
    Map<String, String> query = new HashMap<>();
    for (String pair : Objects.requireNonNullElse(address.getRawQuery(), "").split("&", -1)) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        query.put(pair.substring(0, equals), decode(pair.substring(equals + 1)));
      }
    }
    String to = query.getOrDefault("to", "");
    if (to.indexOf('@') <= 0 || to.matches("(?s).*[\\s<>].*")) {
      throw new BadRequestException("who is to get the mail? Add ?to=somebody@example.org");
    }
    if (query.getOrDefault("from", "").matches("(?s).*[\\s<>].*")) {
      throw new BadRequestException("from= is a plain address, as barnabas@example.org");
    }
    String[] login = Objects.requireNonNullElse(address.getRawUserInfo(), "").split(":", 2);
    List<String> receivers = List.of(to.split(",", -1));
    return new MailAddress(
        address.getHost(),
        address.getPort() > 0 ? address.getPort() : isEncrypted ? SMTPS_PORT : SMTP_PORT,
        isEncrypted,
        decode(login[0]),
        login.length > 1 ? decode(login[1]) : "",
        query.getOrDefault("from", receivers.getFirst()),
        receivers);
  }

  MailAddress only(List<String> receivers) {
    return new MailAddress(server, port, isEncrypted, user, password, from, receivers);
  }

  /** Without the password. */
  @Override
  public String toString() {
    return server + ":" + port;
  }

  private static String decode(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }
}
