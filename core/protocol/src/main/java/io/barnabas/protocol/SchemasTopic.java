package io.barnabas.protocol;

/** The schema registry's log, which deletion, backup, mirroring and roles treat specially. */
public final class SchemasTopic {
  public static final String NAME = "_schemas";

  private SchemasTopic() {}
}
