/** Checks that produced records name a schema of their subject. */
@NullMarked
package io.barnabas.registry.validation;

import org.jspecify.annotations.NullMarked;
