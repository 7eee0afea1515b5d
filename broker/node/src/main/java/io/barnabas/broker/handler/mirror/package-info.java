/** Serves the mirroring resources of the config APIs. */
package io.barnabas.broker.handler.mirror;
