package io.barnabas.protocol.mirror;

/**
 * Something in which this cluster and a link's source do not agree.
 *
 * @param topic by which it can be excluded; empty if it is about a whole group
 * @param text a line for the operator
 */
public record Difference(Severity severity, String topic, String text) {
  /** In rising order. */
  public enum Severity {
    /** Applications lose nothing by it. */
    REMARK,
    /** The link may yet mend it. */
    PASSING,
    /** The link leaves it out, perhaps on purpose. It refuses a cutover, and raises no alert. */
    OMITTED,
    /** It takes an operator. */
    LASTING
  }

  public boolean isRemark() {
    return severity == Severity.REMARK;
  }

  /** Whether waiting is of no use. */
  public boolean isFinal() {
    return severity.compareTo(Severity.OMITTED) >= 0;
  }
}
