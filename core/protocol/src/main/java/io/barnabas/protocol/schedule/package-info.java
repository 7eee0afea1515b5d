/** The record headers of scheduled messages. */
@NullMarked
package io.barnabas.protocol.schedule;

import org.jspecify.annotations.NullMarked;
