/** Topic settings that enable a feature, shared by the controller, the feature and the console. */
@NullMarked
package io.barnabas.config.topic;

import org.jspecify.annotations.NullMarked;
