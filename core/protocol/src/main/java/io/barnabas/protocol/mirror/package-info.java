/** The mirroring messages exchanged by brokers and tools. */
@Internal
package io.barnabas.protocol.mirror;

import io.barnabas.environment.Internal;
