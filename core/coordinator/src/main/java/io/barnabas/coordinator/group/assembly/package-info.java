/** Assembles the group coordinator from the kinds of groups and their offsets. */
@NullMarked
package io.barnabas.coordinator.group.assembly;

import org.jspecify.annotations.NullMarked;
