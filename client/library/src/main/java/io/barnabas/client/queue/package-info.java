/** Reads a topic as a queue, as a member of a share group (KIP-932). */
@NullMarked
package io.barnabas.client.queue;

import org.jspecify.annotations.NullMarked;
