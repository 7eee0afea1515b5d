/** Encodes JSON with a schema, in the format of Confluent's serializers. */
@NullMarked
package io.barnabas.schema.encode;

import org.jspecify.annotations.NullMarked;
