/** Shows share groups as queues, and sends their dead letters again. */
@NullMarked
package io.barnabas.console.queue;

import org.jspecify.annotations.NullMarked;
