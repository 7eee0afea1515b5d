package io.barnabas.security.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.barnabas.environment.text.UserText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says where keys or certificates are, and reads them: from a file, or from the text of a setting.
 *
 * @param type PEM, PKCS12 or JKS
 * @param location the file, null where the text is given
 * @param password of the file
 * @param keyPassword of the private key, where it has one of its own
 * @param key PEM text of the private key
 * @param certificates PEM text of the certificates
 */
public record StoreSettings(
    String type,
    @Nullable String location,
    @Nullable String password,
    @Nullable String keyPassword,
    @Nullable String key,
    @Nullable String certificates) {
  private static final char[] IN_MEMORY = "".toCharArray();
  private static final int SNIFFED_BYTES = 256;

  /** Whether there is anything to read. */
  boolean isSet() {
    return location != null || certificates != null || key != null;
  }

  /** Not the passwords and the key, for a record may get into a log. */
  @Override
  public String toString() {
    return type + " " + (location == null ? "text" : location);
  }

  /**
   * The private key with its certificates.
   *
   * @throws InvalidTlsException if they can't be read
   */
  public KeyStore readKeys() {
    if (location != null && !type.equals("PEM") && (key != null || certificates != null)) {
      throw new InvalidTlsException(
          "Set ssl.keystore.location, or ssl.keystore.key and ssl.keystore.certificate.chain, not both");
    }
    if (location == null
        && (certificates == null || (key == null && !certificates.contains("PRIVATE KEY")))) {
      throw new InvalidTlsException("Set both ssl.keystore.key and ssl.keystore.certificate.chain");
    }
    return read(
        "keystore",
        () -> {
          String text = pem();
          if (text == null) {
            return fromFile();
          }
          KeyStore store = empty();
          X509Certificate[] chain =
              new PemText(certificates == null ? text : certificates)
                  .certificates()
                  .toArray(X509Certificate[]::new);
          checkOrder(chain);
          store.setKeyEntry(
              "key",
              new PemText(key == null ? text : key).key(chars(keyPassword)),
              IN_MEMORY,
              chain);
          return store;
        });
  }

  private static void checkOrder(X509Certificate[] chain) throws CertificateException {
    for (int i = 1; i < chain.length; i++) {
      if (!chain[i - 1].getIssuerX500Principal().equals(chain[i].getSubjectX500Principal())) {
        throw new CertificateException(
            "a key's chain has its own certificate first, and each one's issuer after it");
      }
    }
  }

  /**
   * Certificates of authorities.
   *
   * @throws InvalidTlsException if they can't be read
   */
  public KeyStore readTrusted() {
    if (location != null && certificates != null) {
      throw new InvalidTlsException(
          "Set ssl.truststore.location or ssl.truststore.certificates, not both");
    }
    return read(
        "truststore",
        () -> {
          String text = pem();
          if (text == null) {
            return fromFile();
          }
          KeyStore store = empty();
          List<X509Certificate> authorities = new PemText(text).certificates();
          for (int i = 0; i < authorities.size(); i++) {
            store.setCertificateEntry("authority-" + i, authorities.get(i));
          }
          return store;
        });
  }

  /** What protects the private key in the store that {@link #readKeys} gives. */
  public char[] keyProtection() {
    if (location == null || type.equals("PEM")) {
      return IN_MEMORY;
    }
    char[] own = chars(keyPassword == null ? password : keyPassword);
    return own == null ? IN_MEMORY : own;
  }

  @FunctionalInterface
  private interface Reading {
    KeyStore run() throws GeneralSecurityException, IOException;
  }

  private KeyStore read(String store, Reading reading) {
    try {
      return reading.run();
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      String what = location == null ? "the PEM text in the settings" : location;
      throw new InvalidTlsException(
          "Can't read " + what + " as " + type,
          e,
          location == null
              ? ""
              : ". Check ssl.%1$s.location, ssl.%1$s.type and ssl.%1$s.password".formatted(store));
    }
  }

  private @Nullable String pem() throws IOException {
    if (location == null) {
      return Objects.requireNonNullElse(certificates, "");
    }
    return type.equals("PEM") ? UserText.read(Path.of(location), UserText.Comments.PEM) : null;
  }

  private KeyStore fromFile() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(type);
    try (var in =
        new BufferedInputStream(Files.newInputStream(Path.of(Objects.requireNonNull(location))))) {
      in.mark(SNIFFED_BYTES);
      String start = new String(in.readNBytes(SNIFFED_BYTES), ISO_8859_1);
      in.reset();
      if (start.isEmpty() && type.matches("JKS|PKCS12")) {
        throw new IOException("the file is empty");
      }
      if (start.contains("-----BEGIN ") && type.matches("JKS|PKCS12")) {
        throw new IOException("the file is PEM; set its type to PEM");
      }
      store.load(in, chars(password));
    } catch (NoSuchFileException | AccessDeniedException e) {
      throw new IOException(
          e instanceof NoSuchFileException ? "no such file" : "permission denied", e);
    }
    return store;
  }

  private static KeyStore empty() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static char @Nullable [] chars(@Nullable String text) {
    return text == null ? null : text.toCharArray();
  }
}
