/** {@code barnabas metadata}: takes a cluster's metadata out of a node, and puts them back. */
@NullMarked
package io.barnabas.cli.metadata;

import org.jspecify.annotations.NullMarked;
