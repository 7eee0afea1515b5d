/** Serves the clients that move to this cluster before the cutover. */
package io.barnabas.mirror.early;
