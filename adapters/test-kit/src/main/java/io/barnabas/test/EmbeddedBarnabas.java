package io.barnabas.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.test.context.aot.DisabledInAotMode;

/**
 * Replaces Spring's {@code @EmbeddedKafka}, whose attributes and defaults it has. It works as
 * {@link WithBarnabas} does, also without Spring, and its cluster always has a schema registry.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@DisabledInAotMode
@ExtendWith({BarnabasExtension.class, EmbeddedKafkaHabits.class})
public @interface EmbeddedBarnabas {
  /** How many nodes; three survive the loss of one. */
  int count() default 1;

  /** Topics that are there from the start. */
  String[] topics() default {};

  /** Of each of those topics, and of those that are created on first use. */
  int partitions() default 2;

  /**
   * The port of each node, where 0 is any free one. A port that another test cluster of this JVM
   * has is replaced by a free one. The start fails if another program has it.
   */
  int[] ports() default {0};

  /** Without effect: nodes always shut down cleanly. */
  boolean controlledShutdown() default false;

  /** Without effect: there is no ZooKeeper. */
  boolean kraft() default true;

  /**
   * Broker settings, as lines of a properties file. One local plaintext listener, or {@code port},
   * gives a single node its port. The data is in a temporary folder, whatever {@code log.dir} says.
   */
  String[] brokerProperties() default {};

  /** A file with more of them, at {@code classpath:} or {@code file:}. The lines win over it. */
  String brokerPropertiesLocation() default "";

  /** One more property that is set to the brokers' addresses. */
  String bootstrapServersProperty() default "";

  /** One more property that is set to the URL of the schema registry. */
  String schemaRegistryProperty() default "";

  /** Starts the HTTP proxy. */
  boolean httpProxy() default false;
}
