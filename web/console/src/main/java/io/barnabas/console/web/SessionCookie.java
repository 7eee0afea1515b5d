package io.barnabas.console.web;

import io.barnabas.http.Exchange;
import io.barnabas.http.Sender;

/**
 * Carries a session. Browsers share cookies between ports, so its name has the port and the path by
 * which the visitor knows the console.
 */
final class SessionCookie {
  private SessionCookie() {}

  private static String nameFor(Exchange exchange) {
    String host = exchange.head().header("Host");
    return "barnabas-"
        + host.substring(host.lastIndexOf(':') + 1).replaceAll("\\D", "")
        + exchange.sender().site().prefix().replace('/', '-');
  }

  /** The session that a browser shows, empty for none. */
  static String in(Exchange exchange) {
    for (String line : exchange.head().headers().getAll("Cookie")) {
      String start = nameFor(exchange) + "=";
      for (String cookie : line.split(";", -1)) {
        if (cookie.strip().startsWith(start)) {
          return cookie.strip().substring(start.length());
        }
      }
    }
    return "";
  }

  /**
   * Gives it to the browser, for as long as that is open; scripts do not see it, other sites can't
   * use it, and other applications behind the same proxy do not get it.
   */
  static void set(Exchange exchange, String session) {
    Sender sender = exchange.sender();
    boolean isBrowser = !exchange.head().header("Origin").isEmpty();
    exchange.setHeader(
        "Set-Cookie",
        nameFor(exchange)
            + "="
            + session
            + "; Path="
            + (isBrowser ? sender.site().prefix() : "")
            + "/; HttpOnly; SameSite=Strict"
            + (sender.isEncrypted() ? "; Secure" : "")
            + (session.isEmpty() ? "; Max-Age=0" : ""));
  }
}
