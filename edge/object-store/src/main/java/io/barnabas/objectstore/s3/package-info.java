/**
 * All that uses the AWS SDK. It has a class loader of its own; no other package may refer to it.
 */
@Internal
@NullMarked
package io.barnabas.objectstore.s3;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
