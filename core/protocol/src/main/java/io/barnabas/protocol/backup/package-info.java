/** What brokers tell each other to make a restore point, generated from schemas of our own. */
@Internal
@NullMarked
package io.barnabas.protocol.backup;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.NullMarked;
