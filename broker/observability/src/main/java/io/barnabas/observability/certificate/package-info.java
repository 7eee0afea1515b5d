/** The validity of a node's certificates. */
@NullMarked
package io.barnabas.observability.certificate;

import org.jspecify.annotations.NullMarked;
