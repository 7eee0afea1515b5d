package io.barnabas.security.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/** Reads certificates and keys in PEM form (RFC 7468). */
public final class PemText {
  private static final Pattern BLOCK =
      Pattern.compile("-++BEGIN\\s++([A-Z0-9 ]+?) *+-++((?:[^-]++|-(?!-|END))*+)(-++END)?");
  private static final Pattern CUT_BEGIN =
      Pattern.compile("-----BEGIN[A-Z0-9 ]*+(?:\\z|\\R-----BEGIN)");
  private static final List<String> KEY_ALGORITHMS =
      List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA");

  private final String text;

  public PemText(String text) {
    // Environment variables and JSON bring line ends as escapes; Base64 has no backslash.
    this.text = text.replace("\\n", "\n").replace("\\r", "\n");
  }

  /** What is between two lines that name it. */
  private record Block(String label, String text) {
    byte[] content() {
      if (text.contains("DEK-Info:")) {
        throw new IllegalArgumentException(
            "the key has OpenSSL's legacy encryption; convert it: openssl pkcs8 -topk8 -in KEY");
      }
      return Base64.getMimeDecoder().decode(text.replaceAll("(?m)^[^:\n]*+:.*", ""));
    }
  }

  private List<Block> blocks() {
    List<Block> blocks = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(text);
    while (matcher.find()) {
      if (matcher.group(3) == null) {
        throw new IllegalArgumentException(
            "the %s that begins in line %d has no END line"
                .formatted(matcher.group(1), text.substring(0, matcher.start(1)).lines().count()));
      }
      blocks.add(new Block(matcher.group(1), matcher.group(2)));
    }
    if (CUT_BEGIN.matcher(text).find()) {
      throw new IllegalArgumentException("a BEGIN line is cut short");
    }
    return blocks;
  }

  /** All certificates, in their order. */
  public List<X509Certificate> certificates() throws CertificateException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<X509Certificate> found = new ArrayList<>();
    for (Block block : blocks()) {
      if (block.label().endsWith("CERTIFICATE")) {
        ByteArrayInputStream content = new ByteArrayInputStream(block.content());
        found.add((X509Certificate) factory.generateCertificate(content));
      }
    }
    if (found.isEmpty()) {
      throw new CertificateException("there is no certificate in it");
    }
    return found;
  }

  /**
   * The private key.
   *
   * @param password of an encrypted one
   */
  public PrivateKey key(char @Nullable [] password) throws GeneralSecurityException, IOException {
    for (Block block : blocks()) {
      switch (block.label()) {
        case "PRIVATE KEY" -> {
          return decode(new PKCS8EncodedKeySpec(block.content()));
        }
        case "ENCRYPTED PRIVATE KEY" -> {
          return decode(decrypt(block.content(), password));
        }
        case "RSA PRIVATE KEY" -> {
          return decode(Pkcs8.ofRsa(block.content()));
        }
        case "EC PRIVATE KEY" -> {
          return decode(Pkcs8.ofEc(block.content()));
        }
        case "DSA PRIVATE KEY", "OPENSSH PRIVATE KEY" ->
            throw new InvalidKeySpecException(
                "the key has the form "
                    + block.label()
                    + "; make it PKCS#8: openssl pkcs8 -topk8 -nodes -in KEY");
        default -> {}
      }
    }
    throw new InvalidKeySpecException("there is no private key in it");
  }

  private static PKCS8EncodedKeySpec decrypt(byte[] content, char @Nullable [] password)
      throws GeneralSecurityException, IOException {
    if (password == null) {
      throw new InvalidKeySpecException("the key is encrypted: set ssl.key.password");
    }
    EncryptedPrivateKeyInfo encrypted;
    try {
      encrypted = new EncryptedPrivateKeyInfo(content);
    } catch (IOException e) {
      throw new InvalidKeySpecException(
          "the key is damaged, or Java lacks its encryption; convert it: openssl pkcs8 -topk8 -v2 aes256 -in KEY",
          e);
    }
    // For PBES2 the parameters name the scheme, and the algorithm only its family.
    String scheme =
        !encrypted.getAlgName().equals("PBES2")
            ? encrypted.getAlgName()
            : encrypted.getAlgParameters().toString();
    Cipher cipher = Cipher.getInstance(scheme);
    cipher.init(
        Cipher.DECRYPT_MODE,
        SecretKeyFactory.getInstance(scheme).generateSecret(new PBEKeySpec(password)),
        encrypted.getAlgParameters());
    try {
      return encrypted.getKeySpec(cipher);
    } catch (InvalidKeySpecException e) {
      throw new InvalidKeySpecException("ssl.key.password does not decrypt the key", e);
    }
  }

  /** The encoding names its algorithm, but only the factory of that algorithm reads it. */
  private static PrivateKey decode(PKCS8EncodedKeySpec encoded) throws GeneralSecurityException {
    for (String algorithm : KEY_ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
      } catch (InvalidKeySpecException ignored) {
        // It is of another algorithm.
      }
    }
    throw new InvalidKeySpecException(
        "the key is of none of "
            + KEY_ALGORITHMS
            + "; EC needs the named curve P-256, P-384 or P-521");
  }
}
