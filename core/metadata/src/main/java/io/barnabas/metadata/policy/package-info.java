/** Runs an operator's policy on new topics and config changes. */
@NullMarked
package io.barnabas.metadata.policy;

import org.jspecify.annotations.NullMarked;
