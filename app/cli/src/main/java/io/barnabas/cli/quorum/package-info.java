/**
 * {@code kafka-metadata-quorum.sh} and {@code kafka-cluster.sh}: the controllers, and the whole.
 */
@NullMarked
package io.barnabas.cli.quorum;

import org.jspecify.annotations.NullMarked;
