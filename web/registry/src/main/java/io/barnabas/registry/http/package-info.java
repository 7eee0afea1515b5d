/** What the routes of the schema registry and of the proxy are written against. */
@NullMarked
package io.barnabas.registry.http;

import org.jspecify.annotations.NullMarked;
