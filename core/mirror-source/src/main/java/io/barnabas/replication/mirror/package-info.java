/** Leaders that copy their partitions from another cluster; see docs/internals/mirroring.md. */
@Internal
package io.barnabas.replication.mirror;

import io.barnabas.environment.Internal;
