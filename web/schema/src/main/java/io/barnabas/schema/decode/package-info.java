/** Decodes keys and values that carry a registry schema id to JSON. */
@NullMarked
package io.barnabas.schema.decode;

import org.jspecify.annotations.NullMarked;
