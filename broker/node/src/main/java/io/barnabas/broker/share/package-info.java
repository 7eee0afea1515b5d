/** Share partitions and share coordinators on this broker, and the ways between them (KIP-932). */
@NullMarked
package io.barnabas.broker.share;

import org.jspecify.annotations.NullMarked;
