package io.barnabas.registry.store;

/** Which changes a subject, a context or the whole registry allows. */
public enum Mode {
  READWRITE,
  READONLY,
  /** Read-only. When set globally, it overrides the subjects' own modes. */
  READONLY_OVERRIDE,
  /** Clients supply the schema ids, and compatibility is not checked. */
  IMPORT
}
