package io.barnabas.security.tls;

import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * Leaves every decision to the JDK's trust manager, and rewords its two commonest refusals of a
 * broker's certificate.
 */
final class ExplainingTrustManager extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager trust;

  private ExplainingTrustManager(X509ExtendedTrustManager trust) {
    this.trust = trust;
  }

  static TrustManager[] around(TrustManager[] managers) {
    return Stream.of(managers)
        .map(
            it ->
                it instanceof X509ExtendedTrustManager known
                    ? new ExplainingTrustManager(known)
                    : it)
        .toArray(TrustManager[]::new);
  }

  private CertificateException explain(
      CertificateException refusal, X509Certificate[] chain, String host)
      throws CertificateException {
    if (refusal.getCause() instanceof CertPathBuilderException
        || (refusal.getCause() instanceof CertPathValidatorException invalid
            && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR)) {
      X500Principal issuer = chain[chain.length - 1].getIssuerX500Principal();
      if (Stream.of(getAcceptedIssuers())
          .anyMatch(it -> it.getSubjectX500Principal().equals(issuer))) {
        return new CertificateException(
            "the certificate is issued by %s, but ssl.truststore.location has a different authority of that name. Both sides need the same CA certificate"
                .formatted(issuer),
            refusal);
      }
      return new CertificateException(
          "the certificate is issued by %s, which is not trusted. Set ssl.truststore.location to a trust store with that authority"
              .formatted(issuer),
          refusal);
    }
    if (refusal.getCause() instanceof CertPathValidatorException invalid
        && invalid.getReason() == CertPathValidatorException.BasicReason.EXPIRED) {
      X509Certificate first =
          Stream.of(chain).min(Comparator.comparing(X509Certificate::getNotAfter)).orElseThrow();
      return new CertificateException(
          "the certificate %s expired at %s. Replace it on that machine"
              .formatted(first.getSubjectX500Principal(), first.getNotAfter().toInstant()),
          refusal);
    }
    if (String.valueOf(refusal.getMessage()).matches("No (subject alternative|name matching).*")) {
      Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
      return new CertificateException(
          "%s. The certificate is for %s. Connect by such a name, or add %s to the certificate"
              .formatted(
                  refusal.getMessage(),
                  names == null
                      ? chain[0].getSubjectX500Principal()
                      : names.stream().limit(10).map(it -> it.get(1)).toList(),
                  host),
          refusal);
    }
    return refusal;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    try {
      trust.checkServerTrusted(chain, authType, engine);
    } catch (CertificateException e) {
      throw explain(e, chain, engine.getPeerHost());
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    trust.checkServerTrusted(chain, authType, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    trust.checkServerTrusted(chain, authType);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    trust.checkClientTrusted(chain, authType, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    trust.checkClientTrusted(chain, authType, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    trust.checkClientTrusted(chain, authType);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return trust.getAcceptedIssuers();
  }
}
