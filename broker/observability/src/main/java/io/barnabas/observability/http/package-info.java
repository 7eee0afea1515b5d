/** What the schema registry and the HTTP proxy need of the broker that they run in. */
@NullMarked
package io.barnabas.observability.http;

import org.jspecify.annotations.NullMarked;
