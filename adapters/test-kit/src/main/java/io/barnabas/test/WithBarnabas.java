package io.barnabas.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a JUnit test class, or one test, a cluster of its own. Constructors and methods get it as a
 * parameter of type {@link TestCluster}. Nested classes share the outer one's.
 *
 * <p>On a Spring test the cluster belongs to the application context, is cached with it, and has a
 * schema registry. Spring's properties point to both, and placeholders in topics and settings are
 * resolved. {@link EmbeddedBarnabas} has more attributes.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith({BarnabasExtension.class, EmbeddedKafkaHabits.class})
public @interface WithBarnabas {
  /** How many nodes; three survive the loss of one. */
  int nodes() default 1;

  /** Topics that are there from the start. */
  String[] topics() default {};

  /** Of each of those topics. */
  int partitions() default 1;

  /** Broker settings, each as {@code name=value}. */
  String[] settings() default {};
}
