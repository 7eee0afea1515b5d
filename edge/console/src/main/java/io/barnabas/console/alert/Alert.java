package io.barnabas.console.alert;

/**
 * Something that goes wrong.
 *
 * @param name by which it is silenced
 * @param kind what is wrong, as {@link Finding.Kind} has it
 * @param about what it is about
 * @param text a sentence
 * @param sinceMs when it was noticed
 * @param isSilent whether nothing is posted about it
 */
public record Alert(
    String name, String kind, String about, String text, long sinceMs, boolean isSilent) {
  /** Whether the overview has no other way to tell of it. */
  public boolean isNews() {
    return kind.equals(Finding.Kind.GROUP_BEHIND.name())
        || kind.equals(Finding.Kind.BROKER_GONE.name())
        || kind.equals(Finding.Kind.REPLICA_CORRUPT.name())
        || kind.equals(Finding.Kind.REPLICA_UNWRITABLE.name());
  }
}
