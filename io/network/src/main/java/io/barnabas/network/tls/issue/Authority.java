package io.barnabas.network.tls.issue;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/**
 * Signs certificates (RFC 5280) with a key of its own. All keys are of the curve P-256, whose
 * signatures cost a server a tenth of those of RSA.
 *
 * @param identity the authority's key and its certificate, which clients trust
 */
public record Authority(Identity identity) {
  private static final String ECDSA_WITH_SHA256 = "1.2.840.10045.4.3.2";
  private static final String SUBJECT_KEY = "2.5.29.14";
  private static final String KEY_USAGE = "2.5.29.15";
  private static final String ALTERNATIVE_NAMES = "2.5.29.17";
  private static final String BASIC_CONSTRAINTS = "2.5.29.19";
  private static final String AUTHORITY_KEY = "2.5.29.35";
  private static final String EXTENDED_KEY_USAGE = "2.5.29.37";
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

  /** Tags of names within the alternative names. */
  private static final int DNS_NAME = 0x82;

  private static final int IP_ADDRESS = 0x87;

  private static final Pattern IPV4 = Pattern.compile("\\d+\\.\\d+\\.\\d+\\.\\d+");

  /** Bits of key usage, the first one on the left, behind the number of unused bits. */
  private static final byte[] SIGNS_CERTIFICATES = {1, 0b0000_0110};

  private static final byte[] SIGNS_DATA = {7, (byte) 0b1000_0000};

  /**
   * Makes a new authority.
   *
   * @param name a distinguished name, such as {@code CN=Barnabas}
   */
  public static Authority create(String name, Instant from, Duration validity)
      throws GeneralSecurityException {
    return selfSigned(newKeys(), new X500Principal(name), from, validity);
  }

  /** The same authority with a new certificate. What it has signed stays valid. */
  public Authority renewed(Instant from, Duration validity) throws GeneralSecurityException {
    X509Certificate present = identity.certificate();
    KeyPair keys = new KeyPair(present.getPublicKey(), identity.key());
    return selfSigned(keys, present.getSubjectX500Principal(), from, validity);
  }

  private static Authority selfSigned(
      KeyPair keys, X500Principal self, Instant from, Duration validity)
      throws GeneralSecurityException {
    List<byte[]> extensions =
        List.of(
            extension(BASIC_CONSTRAINTS, true, Der.sequence(Der.yes())),
            extension(KEY_USAGE, true, Der.tagged(Der.BIT_STRING, SIGNS_CERTIFICATES)),
            subjectKey(keys.getPublic()));
    X509Certificate certificate =
        sign(
            keys.getPrivate(),
            new Contents(self, self, keys.getPublic(), from, from.plus(validity), extensions));
    return new Authority(new Identity(keys.getPrivate(), certificate));
  }

  /**
   * Makes a key and its certificate, for a server and for a client.
   *
   * @param name a distinguished name
   * @param hosts names and addresses by which clients reach the server
   */
  public Identity issue(String name, List<String> hosts, Instant from, Duration validity)
      throws GeneralSecurityException {
    KeyPair keys = newKeys();
    PublicKey own = identity.certificate().getPublicKey();
    List<byte[]> extensions = new ArrayList<>();
    extensions.add(extension(KEY_USAGE, true, Der.tagged(Der.BIT_STRING, SIGNS_DATA)));
    extensions.add(
        extension(
            EXTENDED_KEY_USAGE,
            false,
            Der.sequence(Der.identifier(SERVER_AUTH), Der.identifier(CLIENT_AUTH))));
    extensions.add(subjectKey(keys.getPublic()));
    extensions.add(extension(AUTHORITY_KEY, false, Der.sequence(Der.tagged(0x80, digest(own)))));
    if (!hosts.isEmpty()) {
      byte[][] names = hosts.stream().map(Authority::hostName).toArray(byte[][]::new);
      extensions.add(extension(ALTERNATIVE_NAMES, false, Der.sequence(names)));
    }
    Contents contents =
        new Contents(
            identity.certificate().getSubjectX500Principal(),
            new X500Principal(name),
            keys.getPublic(),
            from,
            from.plus(validity),
            extensions);
    return new Identity(keys.getPrivate(), sign(identity.key(), contents));
  }

  private record Contents(
      X500Principal issuer,
      X500Principal subject,
      PublicKey key,
      Instant from,
      Instant until,
      List<byte[]> extensions) {}

  private static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  private static X509Certificate sign(PrivateKey key, Contents contents)
      throws GeneralSecurityException {
    byte[] algorithm = Der.sequence(Der.identifier(ECDSA_WITH_SHA256));
    byte[] signed =
        Der.sequence(
            Der.tagged(0xA0, Der.integer(BigInteger.TWO)),
            Der.integer(new BigInteger(127, new SecureRandom()).add(BigInteger.ONE)),
            algorithm,
            contents.issuer().getEncoded(),
            Der.sequence(Der.time(contents.from()), Der.time(contents.until())),
            contents.subject().getEncoded(),
            contents.key().getEncoded(),
            Der.tagged(0xA3, Der.sequence(contents.extensions().toArray(byte[][]::new))));
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(key);
    signature.update(signed);
    byte[] certificate = Der.sequence(signed, algorithm, Der.bits(signature.sign()));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(certificate));
  }

  private static byte[] extension(String identifier, boolean isCritical, byte[] value) {
    byte[] name = Der.identifier(identifier);
    byte[] content = Der.tagged(Der.OCTET_STRING, value);
    return isCritical ? Der.sequence(name, Der.yes(), content) : Der.sequence(name, content);
  }

  private static byte[] subjectKey(PublicKey key) throws GeneralSecurityException {
    return extension(SUBJECT_KEY, false, Der.tagged(Der.OCTET_STRING, digest(key)));
  }

  /** Any digest will do that both certificates have (RFC 7093). */
  private static byte[] digest(PublicKey key) throws GeneralSecurityException {
    return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), 20);
  }

  private static byte[] hostName(String host) {
    return host.indexOf(':') >= 0 || IPV4.matcher(host).matches()
        ? Der.tagged(IP_ADDRESS, InetAddress.ofLiteral(host).getAddress())
        : Der.tagged(DNS_NAME, host.getBytes(StandardCharsets.US_ASCII));
  }
}
