/**
 * The HTTP server of the console, the health checks, the schema registry and the proxy. Sockets run
 * on one event loop, separate from the shards. Each request is handled on a virtual thread.
 */
@Internal
@NullMarked
package io.barnabas.http;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
