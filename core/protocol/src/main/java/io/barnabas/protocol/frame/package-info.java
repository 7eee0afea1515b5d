/** Requests and responses with their headers, as they are sent on a connection. */
@NullMarked
package io.barnabas.protocol.frame;

import org.jspecify.annotations.NullMarked;
