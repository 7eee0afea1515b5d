/** The node's links to the active controller, and the image that it publishes. */
@NullMarked
package io.barnabas.broker.cluster;

import org.jspecify.annotations.NullMarked;
