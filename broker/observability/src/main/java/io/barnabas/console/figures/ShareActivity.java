package io.barnabas.console.figures;

/**
 * What has happened to the records of share groups, in records unless it says requests.
 *
 * @param redelivered acquired with a delivery count above 1
 * @param givenUp rejected, or failed as often as their group allows
 * @param deadLetters written to a dead-letter topic
 * @param deadLetterFailures attempts to write some that failed; each is repeated
 */
public record ShareActivity(
    long accepted,
    long released,
    long rejected,
    long renewed,
    long lockTimeouts,
    long redelivered,
    long givenUp,
    long deadLetters,
    long deadLetterRequests,
    long deadLetterFailures) {
  public static final ShareActivity NONE = new ShareActivity(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

  public ShareActivity plus(ShareActivity other) {
    return new ShareActivity(
        accepted + other.accepted,
        released + other.released,
        rejected + other.rejected,
        renewed + other.renewed,
        lockTimeouts + other.lockTimeouts,
        redelivered + other.redelivered,
        givenUp + other.givenUp,
        deadLetters + other.deadLetters,
        deadLetterRequests + other.deadLetterRequests,
        deadLetterFailures + other.deadLetterFailures);
  }
}
