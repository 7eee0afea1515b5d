/** Turns JSON into the bytes of a schema, as Confluent's serializers write them. */
@NullMarked
package io.barnabas.schema.encode;

import org.jspecify.annotations.NullMarked;
