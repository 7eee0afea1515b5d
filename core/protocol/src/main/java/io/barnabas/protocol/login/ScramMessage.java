package io.barnabas.protocol.login;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Takes the attributes of SCRAM's messages apart: {@code r=nonce,s=salt,i=4096}. */
record ScramMessage(String text, Map<Character, String> attributes) {
  /** The extension which says that the name is the id of a delegation token (KIP-48). */
  static final String OF_TOKEN = "tokenauth=true";

  static ScramMessage parse(byte[] token) throws LoginRefusedException {
    return parse(new String(token, StandardCharsets.UTF_8));
  }

  /** Extensions, whose names are longer than a letter, are passed over. */
  static ScramMessage parse(String text) throws LoginRefusedException {
    Map<Character, String> attributes = new HashMap<>();
    for (String attribute : text.split(",", -1)) {
      if (attribute.indexOf('=') == 1) {
        attributes.putIfAbsent(attribute.charAt(0), attribute.substring(2));
      } else if (attribute.indexOf('=') < 1) {
        throw new LoginRefusedException("Invalid SCRAM message format");
      }
    }
    return new ScramMessage(text, attributes);
  }

  boolean isOfToken() {
    return Arrays.stream(text.split(",", -1)).anyMatch(OF_TOKEN::equalsIgnoreCase);
  }

  String text(char name) throws LoginRefusedException {
    String value = attributes.get(name);
    if (value == null || value.isEmpty()) {
      throw new LoginRefusedException("Invalid SCRAM message format: there is no " + name);
    }
    return value;
  }

  byte[] bytes(char name) throws LoginRefusedException {
    try {
      return Base64.getDecoder().decode(text(name));
    } catch (IllegalArgumentException e) {
      throw new LoginRefusedException("Invalid SCRAM message format: " + name + " is not Base64");
    }
  }

  static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** A comma or equals sign in a name is written as its number. */
  static String escape(String name) {
    return name.replace("=", "=3D").replace(",", "=2C");
  }

  static String unescape(String name) {
    return name.replace("=2C", ",").replace("=3D", "=");
  }
}
