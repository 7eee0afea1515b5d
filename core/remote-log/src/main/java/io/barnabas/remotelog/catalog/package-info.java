/** The objects that describe a partition in a bucket, their names and their formats. */
@NullMarked
package io.barnabas.remotelog.catalog;

import org.jspecify.annotations.NullMarked;
