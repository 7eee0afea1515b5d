/** The lag of consumer groups. */
@NullMarked
package io.barnabas.observability.group;

import org.jspecify.annotations.NullMarked;
