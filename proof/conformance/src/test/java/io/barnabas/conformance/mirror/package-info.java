/** Mirroring between real clusters, driven by {@code bin/kafka-cluster-mirrors.sh}. */
@NullMarked
package io.barnabas.conformance.mirror;

import org.jspecify.annotations.NullMarked;
