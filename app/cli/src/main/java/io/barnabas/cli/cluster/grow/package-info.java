/** Turns a single node into a cluster, and joins machines to it, without SSH. */
@NullMarked
package io.barnabas.cli.cluster.grow;

import org.jspecify.annotations.NullMarked;
