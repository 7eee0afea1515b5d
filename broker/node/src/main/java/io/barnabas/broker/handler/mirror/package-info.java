/** Serves the mirroring resources of the config APIs. */
@Internal
package io.barnabas.broker.handler.mirror;

import io.barnabas.environment.Internal;
