package io.barnabas.config.quota;

/**
 * Says over which time use is measured.
 *
 * @param samples how many are kept
 * @param sampleMs how long each is
 */
public record QuotaSettings(int samples, long sampleMs) {
  /** How long a client that has used nothing may use more than its quota. */
  public double burstSeconds() {
    return samples * sampleMs / 1000.0;
  }
}
