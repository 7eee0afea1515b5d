/** Transaction coordinators on the partitions of {@code __transaction_state} that are led here. */
@NullMarked
package io.barnabas.broker.transaction;

import org.jspecify.annotations.NullMarked;
