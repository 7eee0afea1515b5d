/** The tasks of streams groups, and who is to run them. */
@NullMarked
package io.barnabas.coordinator.group.streams.task;

import org.jspecify.annotations.NullMarked;
