/** Coordinates mirror links: topics, offsets, ACLs, cutover and failback. */
@Internal
package io.barnabas.broker.mirror;

import io.barnabas.environment.Internal;
