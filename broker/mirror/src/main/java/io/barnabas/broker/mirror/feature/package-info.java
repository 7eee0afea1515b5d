/** Plugs mirroring into the node. */
package io.barnabas.broker.mirror.feature;
