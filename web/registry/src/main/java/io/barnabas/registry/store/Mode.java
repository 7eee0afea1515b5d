package io.barnabas.registry.store;

/** What may be done with a subject, or with all. */
public enum Mode {
  READWRITE,
  READONLY,
  /** Set globally, it also holds for subjects that have a mode of their own. */
  READONLY_OVERRIDE,
  /** Schemas come with their ids, and are not compared. */
  IMPORT
}
