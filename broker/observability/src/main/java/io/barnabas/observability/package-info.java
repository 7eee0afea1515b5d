/** What identifies this build. */
@NullMarked
package io.barnabas.observability;

import org.jspecify.annotations.NullMarked;
