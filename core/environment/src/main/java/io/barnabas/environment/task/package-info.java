/**
 * Supervised background work, whose failures are always reported. The client library ships this
 * package, so it must compile for Java 21.
 */
@Internal
@NullMarked
package io.barnabas.environment.task;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
