package io.barnabas.console.post;

import io.barnabas.console.outgoing.Url;
import io.barnabas.console.web.BadRequestException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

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
  private static final String NOT_PLAIN = "(?s).*[\\s<>].*";

  /**
   * Reads {@code smtp://user:password@server:port/?to=a@example.org,b@example.org&from=...}, or the
   * same with smtps.
   *
   * @throws BadRequestException if something is missing
   */
  static MailAddress parse(Url address) {
    boolean isEncrypted = address.scheme().equals("smtps") || address.port() == SMTPS_PORT;
    Map<String, String> query = new HashMap<>();
    Url.parametersOf(address.query().replace('?', '&'))
        .forEach(
            (name, values) ->
                query.merge(
                    name.toLowerCase(Locale.ROOT),
                    String.join(",", values),
                    (a, b) -> a + "," + b));
    List<String> receivers =
        Stream.of(query.getOrDefault("to", "").split(" *[,;] *", -1))
            .filter(it -> !it.isEmpty())
            .toList();
    if (receivers.isEmpty()
        || receivers.getFirst().indexOf('@') <= 0
        || receivers.stream().anyMatch(it -> it.matches(NOT_PLAIN))) {
      throw new BadRequestException("who is to get the mail? Add ?to=somebody@example.org");
    }
    if (query.getOrDefault("from", "").matches(NOT_PLAIN)) {
      throw new BadRequestException("from= is a plain address, as barnabas@example.org");
    }
    return new MailAddress(
        address.host().replaceAll("[\\[\\]]", ""),
        address.port() > 0 ? address.port() : isEncrypted ? SMTPS_PORT : SMTP_PORT,
        isEncrypted,
        address.user(),
        address.password(),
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
}
