/** A broker and its HTTP servers as one process. */
@NullMarked
package io.barnabas.server;

import org.jspecify.annotations.NullMarked;
