/** Coordinates mirror links: topics, offsets, ACLs, cutover and failback. */
package io.barnabas.mirror;
