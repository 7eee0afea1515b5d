/** Consumer groups: how far behind they are, and how to set them back. */
@NullMarked
package io.barnabas.console.group;

import org.jspecify.annotations.NullMarked;
