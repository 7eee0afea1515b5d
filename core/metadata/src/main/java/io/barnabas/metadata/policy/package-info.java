/** Runs an operator's policy on new topics and config changes. */
@Internal
@NullMarked
package io.barnabas.metadata.policy;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
