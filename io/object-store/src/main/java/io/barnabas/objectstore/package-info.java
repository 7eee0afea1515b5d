/** The real object stores: a folder, and those of the clouds. */
@Internal
@NullMarked
package io.barnabas.objectstore;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
