/** Messages: reads, searches, follows and sends them. */
@NullMarked
package io.barnabas.console.message;

import org.jspecify.annotations.NullMarked;
