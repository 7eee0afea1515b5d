package io.barnabas.protocol.mirror;

/**
 * A difference between this cluster and a link's source.
 *
 * @param topic the affected topic, which the operator can exclude; empty if the difference concerns
 *     a whole group
 * @param text a one-line description for the operator
 */
public record Difference(Severity severity, String topic, String text) {
  /** In increasing order of severity. */
  public enum Severity {
    /** A warning: applications lose nothing. */
    REMARK,
    /** A temporary difference that mirroring may still reconcile. */
    PASSING,
    /**
     * Something that the link does not mirror, perhaps on purpose. It blocks a cutover but raises
     * no alert.
     */
    OMITTED,
    /** A permanent difference that an operator must resolve. */
    LASTING
  }

  /** The CLI recognizes stranded records by this text. */
  private static final String STRANDED = " are stranded at the source";

  /** Describes records that the source accepted after the promotion. */
  public static Difference stranded(OffsetSpan span) {
    return new Difference(
        Severity.LASTING,
        span.topic(),
        "partition %s-%d: the offsets %d to %d%s: they were not copied before the promotion, and only --failback follows them"
            .formatted(
                span.topic(), span.partition(), span.fromOffset(), span.toOffset() - 1, STRANDED));
  }

  public boolean isStranded() {
    return !topic.isEmpty() && text.startsWith("partition ") && text.contains(STRANDED);
  }

  public boolean isRemark() {
    return severity == Severity.REMARK;
  }

  /** Whether waiting can't resolve the difference. */
  public boolean isFinal() {
    return severity.compareTo(Severity.OMITTED) >= 0;
  }
}
