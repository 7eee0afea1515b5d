/**
 * Turns the environment of the apache, confluentinc and bitnami images into a broker's settings.
 */
@NullMarked
package io.barnabas.cli.container;

import org.jspecify.annotations.NullMarked;
