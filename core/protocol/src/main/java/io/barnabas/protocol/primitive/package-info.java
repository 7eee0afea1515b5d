/** The wire's smallest parts: variable-length integers, UUIDs and tagged fields. */
@NullMarked
package io.barnabas.protocol.primitive;

import org.jspecify.annotations.NullMarked;
