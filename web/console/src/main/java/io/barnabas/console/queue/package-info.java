/** Shows share groups as queues, and resends their dead letters. */
@NullMarked
package io.barnabas.console.queue;

import org.jspecify.annotations.NullMarked;
