/**
 * Links to other clusters and their mirror topics: how they are stored, and how they may change.
 */
@Internal
package io.barnabas.metadata.mirror;

import io.barnabas.environment.Internal;
