package io.barnabas.protocol;

import io.barnabas.environment.Internal;

/** The schema registry's log, which deletion, backup, mirroring and roles treat specially. */
@Internal
public final class SchemasTopic {
  public static final String NAME = "_schemas";

  private SchemasTopic() {}
}
