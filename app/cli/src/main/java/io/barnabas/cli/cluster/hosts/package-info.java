/** Installs, starts and stops the nodes of a cluster over ssh. */
@NullMarked
package io.barnabas.cli.cluster.hosts;

import org.jspecify.annotations.NullMarked;
