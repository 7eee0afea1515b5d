/** What brokers and tools tell each other about mirroring. */
@Internal
package io.barnabas.protocol.mirror;

import io.barnabas.environment.Internal;
