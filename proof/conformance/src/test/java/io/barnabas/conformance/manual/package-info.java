/** The manual's how-to pages, typed as a reader would. */
@NullMarked
package io.barnabas.conformance.manual;

import org.jspecify.annotations.NullMarked;
