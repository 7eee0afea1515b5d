package io.barnabas.cli.verifiable;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.Console;
import io.barnabas.client.TopicPartition;

/** Prints what happens, each as a line of JSON with Kafka's names. Any thread. */
record Events(Console console) {

  /** Begins an event; its own fields are put behind the time and the name. */
  static ObjectNode event(String name) {
    return JsonNodeFactory.instance.objectNode().putNull("timestamp").put("name", name);
  }

  static ObjectNode put(ObjectNode fields, TopicPartition partition) {
    return fields.put("topic", partition.topic()).put("partition", partition.partition());
  }

  /** Prints an event. The time is taken here, so that lines of several threads ascend. */
  synchronized void tell(ObjectNode event) {
    console.out().println(event.put("timestamp", System.currentTimeMillis()));
    console.out().flush();
  }
}
