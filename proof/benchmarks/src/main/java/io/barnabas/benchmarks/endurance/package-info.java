/** The endurance run: three nodes with all features, checked for wrong records and leaks. */
@NullMarked
package io.barnabas.benchmarks.endurance;

import org.jspecify.annotations.NullMarked;
