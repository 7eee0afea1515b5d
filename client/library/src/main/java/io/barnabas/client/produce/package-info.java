/** Sends records: gathers them in batches, and brings those to the partitions' leaders. */
@NullMarked
package io.barnabas.client.produce;

import org.jspecify.annotations.NullMarked;
