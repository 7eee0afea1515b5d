package io.barnabas.security.tls;

import io.barnabas.protocol.MessageWriter;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Turns a client's key store and trust store into PEM settings, which work on another machine. */
public final class PemStores {
  private PemStores() {}

  /**
   * Returns the settings with each store's location replaced by its content. A trust store that is
   * too large for a setting, such as a copy of the JDK's, keeps its location. Blocks.
   *
   * @throws InvalidTlsException if a file can't be read
   */
  public static Map<String, String> inline(Map<String, String> settings) {
    Map<String, String> inlined = new TreeMap<>(settings);
    inlined
        .entrySet()
        .removeIf(it -> it.getKey().endsWith("store.location") && it.getValue().isBlank());
    TlsSettings tls = TlsSettings.from(inlined::get);
    try {
      if (tls.keys().location() != null) {
        inlineKey(tls.keys(), inlined);
      }
      if (tls.trusted().location() != null) {
        inlineTrusted(tls.trusted().readTrusted(), inlined);
      }
    } catch (GeneralSecurityException e) {
      throw new InvalidTlsException("Can't read the key store or the trust store", e);
    }
    return inlined;
  }

  private static void inlineKey(StoreSettings source, Map<String, String> settings)
      throws GeneralSecurityException {
    KeyStore store = source.readKeys();
    settings
        .keySet()
        .removeIf(it -> it.startsWith("ssl.keystore.") || it.equals("ssl.key.password"));
    for (String alias : Collections.list(store.aliases())) {
      if (store.getKey(alias, source.keyProtection()) instanceof PrivateKey key) {
        if (key.getEncoded() == null
            || settings.put("ssl.keystore.key", pem("PRIVATE KEY", key.getEncoded())) != null) {
          throw new InvalidTlsException(
              "The key store ("
                  + source
                  + ") must hold just one private key, which can be exported");
        }
        settings.put("ssl.keystore.certificate.chain", pem(store.getCertificateChain(alias)));
        settings.put("ssl.keystore.type", "PEM");
      }
    }
  }

  private static void inlineTrusted(KeyStore store, Map<String, String> settings)
      throws GeneralSecurityException {
    Set<String> certificates = new TreeSet<>();
    for (String alias : Collections.list(store.aliases())) {
      Certificate certificate = store.getCertificate(alias);
      if (certificate != null) {
        certificates.add(pem(certificate));
      }
    }
    String text = String.join("", certificates);
    if (text.isEmpty()) {
      throw new InvalidTlsException(
          "No certificate was found in the trust store: check ssl.truststore.password");
    }
    if (MessageWriter.canWrite(text)) {
      settings.keySet().removeIf(it -> it.startsWith("ssl.truststore."));
      settings.put("ssl.truststore.certificates", text);
      settings.put("ssl.truststore.type", "PEM");
    }
  }

  private static String pem(Certificate... certificates) throws GeneralSecurityException {
    StringBuilder text = new StringBuilder();
    for (Certificate certificate : certificates) {
      text.append(pem("CERTIFICATE", certificate.getEncoded()));
    }
    return text.toString();
  }

  private static String pem(String label, byte[] bytes) {
    return "-----BEGIN "
        + label
        + "-----\n"
        + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes)
        + "\n-----END "
        + label
        + "-----\n";
  }
}
