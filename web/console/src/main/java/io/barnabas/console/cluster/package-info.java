/** The cluster as pages show it, read by the client library. */
@NullMarked
package io.barnabas.console.cluster;

import org.jspecify.annotations.NullMarked;
