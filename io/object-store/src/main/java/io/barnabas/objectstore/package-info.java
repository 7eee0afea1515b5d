/** The real object stores: a folder, and the cloud providers' buckets. */
@NullMarked
package io.barnabas.objectstore;

import org.jspecify.annotations.NullMarked;
