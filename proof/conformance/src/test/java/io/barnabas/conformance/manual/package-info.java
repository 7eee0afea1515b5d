/** Runs the commands of the manual's how-to pages as a reader would. */
@NullMarked
package io.barnabas.conformance.manual;

import org.jspecify.annotations.NullMarked;
