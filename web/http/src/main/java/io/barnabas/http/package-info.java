/**
 * The HTTP server of the console, the health checks, the schema registry and the proxy. Sockets run
 * on one event loop, separate from the shards. Each request is handled on a virtual thread.
 */
@NullMarked
package io.barnabas.http;

import org.jspecify.annotations.NullMarked;
