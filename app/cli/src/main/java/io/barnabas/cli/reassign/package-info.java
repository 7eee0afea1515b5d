/** kafka-reassign-partitions.sh: moves partitions to other brokers. */
@NullMarked
package io.barnabas.cli.reassign;

import org.jspecify.annotations.NullMarked;
