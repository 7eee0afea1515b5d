/** The real object stores: a folder, and S3. */
@Internal
@NullMarked
package io.barnabas.objectstore;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
