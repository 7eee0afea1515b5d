package io.barnabas.security.tls;

import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;

/** Converts OpenSSL's traditional key formats to PKCS#8 (RFC 5208), which the JDK can read. */
final class Pkcs8 {
  private static final HexFormat HEX = HexFormat.of();
  private static final String SEQUENCE = "30";
  private static final String OCTET_STRING = "04";
  private static final String PARAMETERS = "a0";
  private static final String VERSION_0 = "020100";
  private static final String RSA = "06092a864886f70d0101010500";
  private static final String EC = "06072a8648ce3d0201";

  /** The OIDs of P-256, P-384 and P-521, the only curves that the JDK supports. */
  private static final List<String> CURVES =
      List.of("06082a8648ce3d030107", "06052b81040022", "06052b81040023");

  private Pkcs8() {}

  /** Converts a PKCS#1 key. */
  static PKCS8EncodedKeySpec ofRsa(byte[] key) {
    return wrap(RSA, key);
  }

  /** Converts a SEC 1 key, which contains the OID of its curve. */
  static PKCS8EncodedKeySpec ofEc(byte[] key) {
    String hex = HEX.formatHex(key);
    return wrap(
        EC
            + CURVES.stream()
                .filter(curve -> hex.contains(tagged(PARAMETERS, curve)))
                .findFirst()
                .orElse(""),
        key);
  }

  /**
   * A key that is already PKCS#8 is left unchanged. Some tools write such keys under the
   * traditional PEM label, and Kafka accepts them.
   */
  private static PKCS8EncodedKeySpec wrap(String algorithm, byte[] key) {
    String hex = HEX.formatHex(key);
    return new PKCS8EncodedKeySpec(
        hex.contains(algorithm)
            ? key
            : HEX.parseHex(
                tagged(
                    SEQUENCE,
                    VERSION_0 + tagged(SEQUENCE, algorithm) + tagged(OCTET_STRING, hex))));
  }

  private static String tagged(String tag, String content) {
    int bytes = content.length() / 2;
    String length = bytes < 0x80 ? "%02x" : bytes < 0x100 ? "81%02x" : "82%04x";
    return tag + length.formatted(bytes) + content;
  }
}
