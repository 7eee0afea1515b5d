package io.barnabas.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.test.context.aot.DisabledInAotMode;

/**
 * Replaces Spring's {@code @EmbeddedKafka}, with the same attributes and defaults. It works like
 * {@link WithBarnabas}, with or without Spring, and its cluster always has a schema registry.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@DisabledInAotMode
@ExtendWith({BarnabasExtension.class, EmbeddedKafkaCompatibility.class})
public @interface EmbeddedBarnabas {
  /** The number of nodes. A cluster of three survives the loss of one node. */
  int count() default 1;

  /** Topics to create at startup. */
  String[] topics() default {};

  /** The partition count of {@link #topics} and of auto-created topics. */
  int partitions() default 2;

  /**
   * The port of each node; 0 picks a free port. A port in use by another test cluster of this JVM
   * is replaced by a free port. Startup fails if another program uses the port.
   */
  int[] ports() default {0};

  /** Ignored: nodes always shut down cleanly. */
  boolean controlledShutdown() default false;

  /** Ignored: there is no ZooKeeper. */
  boolean kraft() default true;

  /**
   * Broker settings, as lines of a properties file. A single node takes its port from {@code port}
   * or from one local plaintext listener. {@code log.dir} is ignored: data goes to a temporary
   * directory.
   */
  String[] brokerProperties() default {};

  /**
   * A {@code classpath:} or {@code file:} location with more broker settings. {@link
   * #brokerProperties} takes precedence.
   */
  String brokerPropertiesLocation() default "";

  /** The name of an additional property to set to the bootstrap servers. */
  String bootstrapServersProperty() default "";

  /** The name of an additional property to set to the URL of the schema registry. */
  String schemaRegistryProperty() default "";

  /** Starts the HTTP proxy. */
  boolean httpProxy() default false;
}
