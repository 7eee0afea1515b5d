/** Plugs tiered storage and backup into the node: the bucket, its owner and its metrics. */
@Internal
package io.barnabas.broker.remote;

import io.barnabas.environment.Internal;
