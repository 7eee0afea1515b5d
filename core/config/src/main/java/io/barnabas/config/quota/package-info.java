/** How much each client may ask of the cluster: its quotas, and how far it is above them. */
@NullMarked
package io.barnabas.config.quota;

import org.jspecify.annotations.NullMarked;
