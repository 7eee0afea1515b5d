/** The mirroring messages exchanged by brokers and tools. */
package io.barnabas.protocol.mirror;
