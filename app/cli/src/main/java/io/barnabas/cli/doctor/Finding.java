package io.barnabas.cli.doctor;

/** Tells one thing that was looked at, in a sentence; for a fault also what to do about it. */
record Finding(Severity severity, String text) {
  enum Severity {
    GOOD("ok     "),
    WARNING("warning"),
    FAULT("fault  ");

    private final String label;

    Severity(String label) {
      this.label = label;
    }
  }

  static Finding good(String text) {
    return new Finding(Severity.GOOD, text);
  }

  static Finding warning(String text) {
    return new Finding(Severity.WARNING, text);
  }

  static Finding fault(String text) {
    return new Finding(Severity.FAULT, text);
  }

  boolean isFault() {
    return severity == Severity.FAULT;
  }

  @Override
  public String toString() {
    return severity.label + "  " + text;
  }
}
