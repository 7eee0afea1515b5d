/** Reads records: alone or as a member of a group, ahead of whoever asks for them. */
@NullMarked
package io.barnabas.client.consume;

import org.jspecify.annotations.NullMarked;
