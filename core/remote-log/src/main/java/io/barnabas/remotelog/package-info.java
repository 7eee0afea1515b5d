/** Keeps logs in a bucket, for tiered storage and backup. */
@NullMarked
package io.barnabas.remotelog;

import org.jspecify.annotations.NullMarked;
