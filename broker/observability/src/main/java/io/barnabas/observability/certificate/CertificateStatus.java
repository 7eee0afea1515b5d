package io.barnabas.observability.certificate;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * How long a listener's certificate can still be used.
 *
 * @param subject of the certificate in its path that expires first, which may be a CA's
 * @param left negative once it has expired
 * @param isExpiring whether it is time to tell somebody
 * @param isUsable whether the listener has a certificate of its own that is valid now
 */
public record CertificateStatus(
    String listener,
    String subject,
    Instant expiry,
    Duration left,
    boolean isExpiring,
    boolean isUsable) {
  /** Strimzi, cert-manager and Certbot renew 30 days ahead. */
  private static final Duration NOTICE = Duration.ofDays(28);

  /** A program renews such a certificate, so only the last fifth of its life is unusual. */
  private static final Duration SHORT_LIFE = Duration.ofDays(7);

  /**
   * Judges the path that lasts longest.
   *
   * @param paths one for each key of the listener, its own certificate first
   */
  public static CertificateStatus of(
      String listener, List<List<X509Certificate>> paths, Instant now) {
    X509Certificate first =
        paths.stream()
            .map(path -> path.stream().min(Comparator.comparing(CertificateStatus::end)))
            .map(it -> it.orElseThrow())
            .max(Comparator.comparing(CertificateStatus::end))
            .orElseThrow();
    Duration life = Duration.between(start(first), end(first));
    Duration left = Duration.between(now, end(first));
    return new CertificateStatus(
        listener,
        first.getSubjectX500Principal().getName(),
        end(first),
        left,
        left.compareTo(life.compareTo(SHORT_LIFE) <= 0 ? life.dividedBy(5) : NOTICE) < 0,
        paths.stream()
            .map(List::getFirst)
            .anyMatch(own -> !now.isBefore(start(own)) && !now.isAfter(end(own))));
  }

  private static Instant start(X509Certificate certificate) {
    return certificate.getNotBefore().toInstant();
  }

  private static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  public boolean hasExpired() {
    return left.isNegative();
  }

  /** For an operator. */
  public String sentence() {
    String when =
        hasExpired()
            ? "expired at " + expiry
            : "expires in %s, at %s"
                .formatted(
                    left.toDays() < 2 ? left.toHours() + " h" : left.toDays() + " days", expiry);
    return "the certificate %s of the listener %s %s. Replace it, or run barnabas secure again if that has made it."
        .formatted(subject, listener, isUsable || hasExpired() ? when : "is not valid yet");
  }
}
