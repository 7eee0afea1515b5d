package io.barnabas.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Locale;

/** A parsed Authorization header. No implementation's {@code toString} reveals a secret. */
public sealed interface Credentials {
  /** Basic authentication (RFC 7617). */
  record Basic(String user, String password) implements Credentials {
    @Override
    public String toString() {
      return "Basic " + user;
    }
  }

  /** A bearer token (RFC 6750). */
  record Bearer(String token) implements Credentials {
    @Override
    public String toString() {
      return "Bearer";
    }
  }

  /** Basic credentials that are not user:password in base64. */
  record Malformed() implements Credentials {}

  /** The header is missing, or its scheme is not supported. */
  record None() implements Credentials {}

  static Credentials parse(String header) {
    String[] parts = header.strip().split(" ", 2);
    return switch (parts.length == 2 ? parts[0].toLowerCase(Locale.ROOT) : "") {
      case "basic" -> basic(parts[1].strip());
      case "bearer" -> new Bearer(parts[1].strip());
      default -> new None();
    };
  }

  private static Credentials basic(String base64) {
    try {
      String[] login = new String(Base64.getDecoder().decode(base64), UTF_8).split(":", 2);
      return login.length == 2 ? new Basic(login[0], login[1]) : new Malformed();
    } catch (IllegalArgumentException e) {
      return new Malformed();
    }
  }
}
