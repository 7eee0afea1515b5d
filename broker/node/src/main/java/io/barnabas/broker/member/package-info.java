/** Joins the node to its cluster, and applies the image's changes to its partitions. */
@NullMarked
package io.barnabas.broker.member;

import org.jspecify.annotations.NullMarked;
