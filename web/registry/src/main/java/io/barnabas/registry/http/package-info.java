/** The HTTP layer that the routes of the schema registry and the proxy share. */
@NullMarked
package io.barnabas.registry.http;

import org.jspecify.annotations.NullMarked;
