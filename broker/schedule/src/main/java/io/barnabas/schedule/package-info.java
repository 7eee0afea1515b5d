/**
 * Delivers the records of schedule topics to their targets. docs/internals/scheduling.md explains
 * it.
 */
@NullMarked
package io.barnabas.schedule;

import org.jspecify.annotations.NullMarked;
