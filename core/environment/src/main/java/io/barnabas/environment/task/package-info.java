/**
 * Background work that has an owner, and whose failures are seen. The client library ships it: Java
 * 21 only.
 */
@Internal
@NullMarked
package io.barnabas.environment.task;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
