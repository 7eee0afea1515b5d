/** {@code barnabas cluster}: a cluster on this machine, to try things out. */
@NullMarked
package io.barnabas.cli.cluster;

import org.jspecify.annotations.NullMarked;
