/**
 * The stores over HTTP. Each loads this package with its own libraries, so no other package may
 * refer to it, and shared classes use only the HTTP client.
 */
@Internal
@NullMarked
package io.barnabas.objectstore.cloud;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
