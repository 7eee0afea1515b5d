/**
 * Supervised background work, whose failures are always reported. The client library ships this
 * package, so it must compile for Java 21.
 */
@NullMarked
package io.barnabas.environment.task;

import org.jspecify.annotations.NullMarked;
