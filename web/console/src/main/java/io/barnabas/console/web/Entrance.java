package io.barnabas.console.web;

import io.barnabas.observability.status.Permit;
import org.jspecify.annotations.Nullable;

/** Knows who may see and change the cluster. */
public interface Entrance {
  /** The visitor's name, null if the visitor has to log in first. */
  @Nullable String nameOf(Visitor visitor);

  /** What the visitor may do now. */
  Permit permitOf(Visitor visitor);
}
