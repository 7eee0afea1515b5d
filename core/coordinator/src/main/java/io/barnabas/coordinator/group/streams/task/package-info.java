/** The tasks of streams groups, and their assignment to members. */
@NullMarked
package io.barnabas.coordinator.group.streams.task;

import org.jspecify.annotations.NullMarked;
