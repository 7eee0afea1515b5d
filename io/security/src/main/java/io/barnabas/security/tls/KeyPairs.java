package io.barnabas.security.tls;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Checks that each private key in a store matches its certificate. The JDK does not check this. */
final class KeyPairs {
  private static final byte[] PROBE = {1};

  private KeyPairs() {}

  /**
   * Returns the certificate chain of each private key.
   *
   * @throws InvalidTlsException if a key does not match its certificate
   */
  static List<List<X509Certificate>> verifiedChains(KeyStore store, StoreSettings source)
      throws GeneralSecurityException {
    List<List<X509Certificate>> chains = new ArrayList<>();
    for (String alias : Collections.list(store.aliases())) {
      if (store.getKey(alias, source.keyProtection()) instanceof PrivateKey key
          && store.getCertificate(alias) instanceof X509Certificate own) {
        if (!match(key, own.getPublicKey())) {
          throw new InvalidTlsException(
              "The private key in the key store (%s) does not match the certificate of %s"
                  .formatted(source, own.getSubjectX500Principal()));
        }
        chains.add(
            Arrays.stream(store.getCertificateChain(alias))
                .map(X509Certificate.class::cast)
                .toList());
      }
    }
    return List.copyOf(chains);
  }

  private static boolean match(PrivateKey key, PublicKey certified)
      throws GeneralSecurityException {
    if (key instanceof RSAKey own) {
      return certified instanceof RSAKey other && own.getModulus().equals(other.getModulus());
    }
    Signature signature =
        Signature.getInstance(
            switch (key.getAlgorithm()) {
              case "EC" -> "SHA256withECDSA";
              case "DSA" -> "SHA256withDSA";
              default -> key.getAlgorithm();
            });
    signature.initSign(key);
    signature.update(PROBE);
    byte[] signed = signature.sign();
    try {
      signature.initVerify(certified);
      signature.update(PROBE);
      return signature.verify(signed);
    } catch (InvalidKeyException | SignatureException ofAnotherKind) {
      return false;
    }
  }
}
