/** Inter-broker messages for creating a restore point, generated from Barnabas's own schemas. */
@Internal
@NullMarked
package io.barnabas.protocol.backup;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
