/** Deals with the messages of a consumer: many at a time, in order where order matters. */
@NullMarked
package io.barnabas.client.handle;

import org.jspecify.annotations.NullMarked;
