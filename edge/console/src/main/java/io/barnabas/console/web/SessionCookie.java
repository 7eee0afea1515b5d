package io.barnabas.console.web;

import com.sun.net.httpserver.Headers;
import java.util.List;
import java.util.Objects;

/**
 * Carries a session. Browsers share cookies between ports, so its name has the port by which the
 * visitor knows the console.
 */
final class SessionCookie {
  private SessionCookie() {}

  private static String nameFor(Headers request) {
    String host = Objects.requireNonNullElse(request.getFirst("Host"), "");
    return "barnabas-" + host.substring(host.lastIndexOf(':') + 1).replaceAll("\\D", "");
  }

  /** The session that a browser shows, empty for none. */
  static String in(Headers request) {
    String start = nameFor(request) + "=";
    for (String line : request.getOrDefault("Cookie", List.of())) {
      for (String cookie : line.split(";", -1)) {
        if (cookie.strip().startsWith(start)) {
          return cookie.strip().substring(start.length());
        }
      }
    }
    return "";
  }

  /**
   * Gives it to the browser, for as long as that is open; scripts do not see it, and other sites
   * can't use it.
   */
  static void set(Headers request, Headers response, String session, boolean isEncrypted) {
    response.set(
        "Set-Cookie",
        nameFor(request)
            + "="
            + session
            + "; Path=/; HttpOnly; SameSite=Strict"
            + (isEncrypted ? "; Secure" : "")
            + (session.isEmpty() ? "; Max-Age=0" : ""));
  }
}
