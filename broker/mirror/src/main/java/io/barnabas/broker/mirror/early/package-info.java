/** Serves the clients that move to this cluster before the cutover. */
package io.barnabas.broker.mirror.early;
