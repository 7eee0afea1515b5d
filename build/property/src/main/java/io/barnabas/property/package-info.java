/** Property tests on plain JUnit: a test runs many times, each time from a seed of its own. */
package io.barnabas.property;
