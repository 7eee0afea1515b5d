/** Types what people type to look after a cluster. */
@NullMarked
package io.barnabas.conformance.operation;

import org.jspecify.annotations.NullMarked;
