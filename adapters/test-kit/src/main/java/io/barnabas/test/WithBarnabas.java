package io.barnabas.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a JUnit test class or method its own cluster. Constructors and methods receive it as a
 * parameter of type {@link TestCluster}. Nested classes share the outer class's cluster.
 *
 * <p>In a Spring test the cluster belongs to the application context, is cached with it, and has a
 * schema registry. Spring's properties point to the brokers and the registry, and placeholders in
 * topics and settings are resolved. {@link EmbeddedBarnabas} has more attributes.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith({BarnabasExtension.class, EmbeddedKafkaCompatibility.class})
public @interface WithBarnabas {
  /** The number of nodes. A cluster of three survives the loss of one node. */
  int nodes() default 1;

  /** Topics to create at startup. */
  String[] topics() default {};

  /** The partition count of each of the {@link #topics}. */
  int partitions() default 1;

  /** Broker settings, each as {@code name=value}. */
  String[] settings() default {};
}
