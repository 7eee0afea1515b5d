/** How an optional feature, such as backup or mirroring, plugs into the node. */
@Internal
package io.barnabas.broker.feature;

import io.barnabas.environment.Internal;
