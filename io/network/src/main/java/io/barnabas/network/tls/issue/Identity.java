package io.barnabas.network.tls.issue;

import io.barnabas.security.tls.PemText;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;

/** A private key with the certificate of its public one. */
public record Identity(PrivateKey key, X509Certificate certificate) {
  private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

  /**
   * Reads what {@link #keyPem} and {@link #certificatePem} have written.
   *
   * @throws GeneralSecurityException if one of them is missing or damaged
   */
  public static Identity parse(String pem) throws GeneralSecurityException, IOException {
    PemText text = new PemText(pem);
    return new Identity(text.key(null), text.certificates().getFirst());
  }

  /** The certificate in PEM form. */
  public String certificatePem() {
    try {
      return pem("CERTIFICATE", certificate.getEncoded());
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The private key in PEM form, not encrypted. */
  public String keyPem() {
    return pem("PRIVATE KEY", key.getEncoded());
  }

  private static String pem(String label, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(label, LINES.encodeToString(content), label);
  }

  /** Not the key, for a record may get into a log. */
  @Override
  public String toString() {
    return certificate.getSubjectX500Principal().getName();
  }
}
