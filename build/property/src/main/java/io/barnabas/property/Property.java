package io.barnabas.property;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test that runs once for each of many seeds, on one instance of its class. A parameter of type
 * {@code long} gets the seed; one of type {@link Draw} generates values from it.
 *
 * <p>Every run has the same seeds. The system property {@code property.seed} sets the first one, to
 * replay a failure or to explore; {@code property.tries} overrides their number.
 */
@Test
@ExtendWith(PropertyExtension.class)
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Property {
  /** The number of seeds. */
  int tries() default 1000;
}
