package io.barnabas.console.alert;

import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.observability.certificate.CertificateStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the certificates of this node that expire soon. Listeners that share one get one alert. */
final class CertificateCheck {
  private CertificateCheck() {}

  static boolean checks(Finding finding) {
    return finding.kind() == Kind.CERTIFICATE_EXPIRING
        || finding.kind() == Kind.CERTIFICATE_EXPIRED;
  }

  /** The warning goes on after the expiry, or its end would be posted as good news. */
  static List<Finding> findings(List<CertificateStatus> certificates) {
    List<Finding> found = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (CertificateStatus it : certificates) {
      if (it.isExpiring() && seen.add(it.subject())) {
        String expiry = it.expiry().toString();
        long seconds = Math.max(0, it.left().toSeconds());
        found.add(new Finding(Kind.CERTIFICATE_EXPIRING, it.subject(), 0, seconds, expiry));
        if (it.hasExpired()) {
          found.add(new Finding(Kind.CERTIFICATE_EXPIRED, it.subject(), 0, 0, expiry));
        }
      }
    }
    return found;
  }
}
