/** Measures what brokers carry, and moves partitions until that is even. */
@NullMarked
package io.barnabas.cli.cluster.balance;

import org.jspecify.annotations.NullMarked;
