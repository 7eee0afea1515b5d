/** The real object stores: a folder, and the cloud providers' buckets. */
@Internal
@NullMarked
package io.barnabas.objectstore;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
