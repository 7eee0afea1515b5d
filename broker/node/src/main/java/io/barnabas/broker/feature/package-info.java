/** How an optional feature, such as backup or mirroring, plugs into the node. */
package io.barnabas.broker.feature;
