/** Turns keys and values that name their schema in a registry into JSON. */
@NullMarked
package io.barnabas.schema.decode;

import org.jspecify.annotations.NullMarked;
