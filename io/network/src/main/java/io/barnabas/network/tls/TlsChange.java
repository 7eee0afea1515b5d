package io.barnabas.network.tls;

import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.JdkTls;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/**
 * Checks new key and trust stores against the stores in use. A failed check throws {@link
 * InvalidTlsException}.
 */
public record TlsChange(JdkTls before, JdkTls after) {
  /**
   * Rejects a store that would fail handshakes: its key is gone, or a new certificate is not
   * currently valid.
   */
  public void checkUsable() {
    if (after.certificates().isEmpty() && !before.certificates().isEmpty()) {
      throw new InvalidTlsException("The new key store has no private key");
    }
    for (X509Certificate certificate : after.certificates()) {
      try {
        if (!before.certificates().contains(certificate)) {
          certificate.checkValidity();
        }
      } catch (CertificateException e) {
        throw new InvalidTlsException("The new certificate is expired or not yet valid", e);
      }
    }
  }

  /** Nodes are updated one at a time, so the old and the new stores must trust each other. */
  public void checkTrustBetweenNodes() {
    if (before.trusts(before) && !(before.trusts(after) && after.trusts(before))) {
      throw new InvalidTlsException(
          "Nodes would no longer trust each other: add a new CA to all trust stores first, then change the key stores, then remove the old CA");
    }
  }

  /** The distinguished name must not change, because it is the node's principal. */
  public void checkSameSubject() {
    if (!subjects(before).equals(subjects(after))) {
      throw new InvalidTlsException(
          "Keystore DistinguishedName does not match: %s, was %s (see ssl.allow.dn.changes)"
              .formatted(subjects(after), subjects(before)));
    }
  }

  /** Every subject alternative name must be kept, because clients may connect by any of them. */
  public void checkNoNameIsLost() {
    Set<List<?>> lost = alternativeNames(before);
    lost.removeAll(alternativeNames(after));
    if (!lost.isEmpty()) {
      throw new InvalidTlsException(
          "Keystore SubjectAltNames do not match: "
              + lost
              + " would be lost (see ssl.allow.san.changes)");
    }
  }

  private static Set<X500Principal> subjects(JdkTls tls) {
    return tls.certificates().stream()
        .map(X509Certificate::getSubjectX500Principal)
        .collect(Collectors.toSet());
  }

  private static Set<List<?>> alternativeNames(JdkTls tls) {
    Set<List<?>> names = new HashSet<>();
    try {
      for (X509Certificate certificate : tls.certificates()) {
        names.addAll(
            Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of()));
      }
    } catch (CertificateException e) {
      throw new InvalidTlsException("The certificate's names can't be read", e);
    }
    names.removeIf(name -> !(name.get(1) instanceof String));
    return names;
  }
}
