/** Inter-broker messages for creating a restore point, generated from Barnabas's own schemas. */
@NullMarked
package io.barnabas.protocol.backup;

import org.jspecify.annotations.NullMarked;
