package io.barnabas.objectstore.s3;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.objectstore.Bucket;
import java.util.Objects;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Gives each failure of the SDK a reason, and says what to check. */
final class S3Failures {
  private S3Failures() {}

  static ObjectStoreException translate(SdkException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ObjectStoreException ours) {
        return ours;
      }
    }
    return failure instanceof S3Exception refusal
        ? ofAnswer(refusal)
        : new ObjectStoreException(Reason.UNAVAILABLE, String.valueOf(failure.getMessage()));
  }

  /** Only the code proves that an object is missing: any proxy may answer 404. */
  private static ObjectStoreException ofAnswer(S3Exception answer) {
    return switch (Objects.toString(answer.awsErrorDetails().errorCode(), "")) {
      case "NoSuchKey" -> Bucket.missing();
      case "NoSuchBucket", "InvalidBucketName" ->
          failure(
              Reason.MISCONFIGURED,
              "no such bucket; create it, or correct remote.storage.url",
              answer);
      case "AuthorizationHeaderMalformed", "IllegalLocationConstraintException", "InvalidRegion" ->
          ofStatus(301, answer);
      case "ExpiredToken", "InvalidToken", "TokenRefreshRequired" -> ofStatus(403, answer);
      case "RequestTimeTooSkewed" ->
          failure(Reason.DENIED, "this machine's clock differs from the store's", answer);
      default -> ofStatus(answer.statusCode(), answer);
    };
  }

  private static ObjectStoreException ofStatus(int status, S3Exception answer) {
    return switch (status) {
      case 301, 404, 405 ->
          failure(
              Reason.MISCONFIGURED,
              "check remote.storage.s3.region and remote.storage.s3.endpoint",
              answer);
      case 401, 403 ->
          failure(
              Reason.DENIED,
              "access is denied; check the credentials and their permissions",
              answer);
      case 416 -> Bucket.tooShort();
      case 429, 503 -> failure(Reason.THROTTLED, "the store is busy", answer);
      case 501 ->
          failure(
              Reason.MISCONFIGURED,
              "the store lacks a feature, such as conditional writes",
              answer);
      default -> failure(Reason.UNAVAILABLE, "the request failed", answer);
    };
  }

  private static ObjectStoreException failure(Reason reason, String advice, S3Exception answer) {
    AwsErrorDetails details = answer.awsErrorDetails();
    String said =
        "%d %.100s %.300s"
            .formatted(
                answer.statusCode(),
                Objects.toString(details.errorCode(), ""),
                Objects.toString(details.errorMessage(), ""));
    return new ObjectStoreException(
        reason, advice + " (HTTP " + said.replaceAll("\\p{Cntrl}", " ").strip() + ")");
  }
}
