/** Plugs mirroring into the node. */
package io.barnabas.mirror.feature;
