/** Has an operator's policy review new topics and config changes. */
@Internal
@NullMarked
package io.barnabas.metadata.policy;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
