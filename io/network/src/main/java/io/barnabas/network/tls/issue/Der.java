package io.barnabas.network.tls.issue;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/** Writes the few forms of ASN.1's distinguished encoding that a certificate consists of. */
final class Der {
  static final int SEQUENCE = 0x30;
  static final int BIT_STRING = 0x03;
  static final int OCTET_STRING = 0x04;
  private static final int BOOLEAN = 0x01;
  private static final int INTEGER = 0x02;
  private static final int OBJECT_IDENTIFIER = 0x06;
  private static final int UTC_TIME = 0x17;
  private static final int GENERALIZED_TIME = 0x18;

  /** UTC time has two digits for the years 1950 to 2049 (RFC 5280, 4.1.2.5). */
  private static final int FIRST_LONG_YEAR = 2050;

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("MMddHHmmss'Z'");

  private Der() {}

  /** A tag, the length of the contents, and the contents. */
  static byte[] tagged(int tag, byte[]... contents) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : contents) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    writeLength(out, content.size());
    out.writeBytes(content.toByteArray());
    return out.toByteArray();
  }

  /** Below 128 the length itself; else how many bytes it has, and these. */
  private static void writeLength(ByteArrayOutputStream out, int length) {
    if (length < 0x80) {
      out.write(length);
      return;
    }
    int bytes = (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 7) / 8;
    out.write(0x80 | bytes);
    for (int i = bytes - 1; i >= 0; i--) {
      out.write(length >>> (8 * i));
    }
  }

  static byte[] sequence(byte[]... contents) {
    return tagged(SEQUENCE, contents);
  }

  static byte[] integer(BigInteger value) {
    return tagged(INTEGER, value.toByteArray());
  }

  static byte[] yes() {
    return tagged(BOOLEAN, new byte[] {(byte) 0xFF});
  }

  /** Bits in whole bytes. */
  static byte[] bits(byte[] bytes) {
    return tagged(BIT_STRING, new byte[] {0}, bytes);
  }

  static byte[] time(Instant instant) {
    ZonedDateTime time = instant.atZone(ZoneOffset.UTC);
    boolean isLong = time.getYear() >= FIRST_LONG_YEAR;
    String year =
        isLong ? "%04d".formatted(time.getYear()) : "%02d".formatted(time.getYear() % 100);
    return tagged(
        isLong ? GENERALIZED_TIME : UTC_TIME,
        (year + TIME.format(time)).getBytes(StandardCharsets.US_ASCII));
  }

  /** An identifier such as {@code 2.5.29.17}. */
  static byte[] identifier(String dotted) {
    String[] arcs = dotted.split("\\.", -1);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(40 * Integer.parseInt(arcs[0]) + Integer.parseInt(arcs[1]));
    for (int i = 2; i < arcs.length; i++) {
      writeArc(out, Integer.parseInt(arcs[i]));
    }
    return tagged(OBJECT_IDENTIFIER, out.toByteArray());
  }

  private static void writeArc(ByteArrayOutputStream out, int arc) {
    int groups = Math.max(1, (Integer.SIZE - Integer.numberOfLeadingZeros(arc) + 6) / 7);
    for (int i = groups - 1; i >= 0; i--) {
      out.write((arc >>> (7 * i) & 0x7F) | (i == 0 ? 0 : 0x80));
    }
  }
}
