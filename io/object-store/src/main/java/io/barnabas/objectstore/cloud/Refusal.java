package io.barnabas.objectstore.cloud;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.objectstore.Bucket;
import java.util.Set;

/** An error response from a store. */
record Refusal(int status, String code, String message) {
  private static final Set<Integer> TRANSIENT = Set.of(408, 429, 500, 502, 503, 504);
  private static final Set<String> STALE_TOKEN =
      Set.of("ExpiredToken", "InvalidToken", "TokenRefreshRequired", "SecurityTokenExpired");

  /**
   * Whether a retry may succeed. A transient error says nothing about the store's configuration.
   */
  boolean isTransient() {
    return TRANSIENT.contains(status)
        || STALE_TOKEN.contains(code)
        || code.equals("RequestTimeout");
  }

  /**
   * Converts the error into an exception with a reason and advice. Only the error code proves that
   * an object is missing, because any proxy may return 404.
   *
   * @param addressSettings the names of the settings that give the store's address
   */
  ObjectStoreException explain(String addressSettings) {
    return switch (code) {
      case "NoSuchKey", "NoSuchVersion", "BlobNotFound" -> Bucket.missing();
      case "NoSuchBucket", "InvalidBucketName", "ContainerNotFound" ->
          failure(Reason.MISCONFIGURED, "no such bucket; create it, or correct remote.storage.url");
      case "AuthorizationHeaderMalformed", "IllegalLocationConstraintException", "InvalidRegion" ->
          ofStatus(301, addressSettings);
      case "PublicEndpointForbidden" ->
          failure(
              Reason.MISCONFIGURED,
              "Alibaba blocks its public endpoint in mainland China for accounts created since March 2025; run the brokers in the bucket's region, and set remote.storage.s3.endpoint=https://s3.oss-REGION-internal.aliyuncs.com");
      case "SecondLevelDomainForbidden" ->
          failure(
              Reason.MISCONFIGURED,
              "OSS takes no path-style requests; use oss:// in remote.storage.url, and leave out remote.storage.s3.path.style");
      case "RequestTimeTooSkewed" ->
          failure(Reason.DENIED, "this machine's clock differs from the store's");
      case "BlobImmutableDueToPolicy",
          "BlobImmutableDueToLegalHold",
          "RetentionPolicyNotMet",
          "ObjectUnderActiveHold",
          "FileImmutable" ->
          failure(Reason.DENIED, "a retention policy or a hold locks the object");
      default -> ofStatus(STALE_TOKEN.contains(code) ? 403 : status, addressSettings);
    };
  }

  /**
   * Explains a failed version deletion. S3 has no error code for a locked version: Amazon returns
   * AccessDenied, and MinIO returns InvalidRequest.
   */
  ObjectStoreException explainForVersions(String permissions, String addressSettings) {
    return status == 403 || code.equals("InvalidRequest") || code.startsWith("BlobImmutable")
        ? failure(
            Reason.DENIED,
            "its versions can't be erased; check the credentials, allow "
                + permissions
                + ", and look for an object lock. If a lifecycle rule expires old versions, set remote.storage.delete.versions=false")
        : explain(addressSettings);
  }

  private ObjectStoreException ofStatus(int meant, String addressSettings) {
    return switch (meant) {
      case 301, 404, 405 -> failure(Reason.MISCONFIGURED, "check " + addressSettings);
      case 401, 403 ->
          failure(Reason.DENIED, "access is denied; check the credentials and their permissions");
      case 416 -> Bucket.tooShort();
      case 429, 503 -> failure(Reason.THROTTLED, "the store is busy");
      case 501 ->
          failure(Reason.MISCONFIGURED, "the store lacks a feature, such as conditional writes");
      default -> failure(Reason.UNAVAILABLE, "the request failed");
    };
  }

  private ObjectStoreException failure(Reason reason, String advice) {
    String said = "%d %.100s %.300s".formatted(status, code, message);
    return new ObjectStoreException(
        reason, advice + " (HTTP " + said.replaceAll("\\p{Cntrl}", " ").strip() + ")");
  }
}
