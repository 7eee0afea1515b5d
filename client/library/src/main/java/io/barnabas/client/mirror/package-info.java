/** Administers the links that mirror topics from other clusters. */
@Internal
package io.barnabas.client.mirror;

import io.barnabas.environment.Internal;
