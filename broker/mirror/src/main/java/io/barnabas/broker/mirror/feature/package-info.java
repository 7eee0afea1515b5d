/** Plugs mirroring into the node. */
@Internal
package io.barnabas.broker.mirror.feature;

import io.barnabas.environment.Internal;
