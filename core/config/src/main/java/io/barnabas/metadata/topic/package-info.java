/**
 * Topic settings that turn a feature on, as the controller, the feature and the console read them.
 */
@NullMarked
package io.barnabas.metadata.topic;

import org.jspecify.annotations.NullMarked;
