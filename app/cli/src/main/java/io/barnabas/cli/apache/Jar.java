package io.barnabas.cli.apache;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/**
 * A jar that Apache Kafka's programs need, or the image for Strimzi.
 *
 * @param path its place in every Maven repository
 * @param sha256 of its content, in hexadecimal digits
 * @param kind of the programs that use it; empty for all
 */
record Jar(String path, String sha256, String kind) {
  boolean isFor(String programs) {
    return kind.isEmpty() || kind.equals(programs);
  }

  /** Those of Apache Kafka's programs, in the order of the class path. */
  static List<Jar> all() {
    return listedIn("jars.txt");
  }

  static List<Jar> ofStrimzi() {
    return listedIn("strimzi.txt");
  }

  private static List<Jar> listedIn(String file) {
    try (InputStream list = Objects.requireNonNull(Jar.class.getResourceAsStream(file))) {
      return new String(list.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", -1))
          .map(fields -> new Jar(fields[0], fields[1], fields.length > 2 ? fields[2] : ""))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  boolean isWhole(byte[] content) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
      return HexFormat.of().formatHex(digest).equals(sha256);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every JDK has SHA-256", e);
    }
  }
}
