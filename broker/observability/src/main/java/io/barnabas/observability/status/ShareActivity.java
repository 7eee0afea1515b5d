package io.barnabas.observability.status;

/**
 * Share group activity counters. All count records, except {@code deadLetterRequests} and {@code
 * deadLetterFailures}.
 *
 * @param redelivered records acquired with a delivery count above 1
 * @param givenUp records that were rejected or reached their group's delivery limit
 * @param deadLetters records written to a dead-letter topic
 * @param deadLetterFailures failed attempts to write dead letters, each of which is retried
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
