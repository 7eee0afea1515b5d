/** Produces, reads and streams records over HTTP. */
@NullMarked
package io.barnabas.registry.proxy;

import org.jspecify.annotations.NullMarked;
