package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.produce.Partitioner;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.ScheduleTargets;
import io.barnabas.console.schema.Decoded;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.Encoding;
import io.barnabas.console.schema.PayloadFormat;
import io.barnabas.console.schema.Schemas;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.EventStream;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Answers what the pages ask about the messages of a topic. */
public final class MessageRoutes {
  private final Clients clients;
  private final Schemas schemas;

  public MessageRoutes(Clients clients, Schemas schemas) {
    this.clients = clients;
    this.schemas = schemas;
  }

  private interface Telling {
    void tell(Decoding decoding, Cluster client, Request request, EventStream events)
        throws IOException;
  }

  /** Adds the routes. */
  public void addTo(Routes routes, AuditedRoutes changes) {
    String messages = "/api/topics/{topic}/messages";
    String one = messages + "/{partition}/{offset}";
    routes.get(
        messages,
        request -> Answer.json(clients.ask(it -> MessagePage.of(decoding(request), it, request))));
    routes.get(
        one,
        request ->
            Answer.json(clients.ask(it -> OneMessage.whole(decoding(request), it, request))));
    routes.get(
        one + "/value",
        request ->
            new Answer.Download(
                "message-" + request.numberIn("partition") + "-" + request.numberIn("offset"),
                clients.ask(client -> OneMessage.value(client, request))));
    routes.get("/api/topics/{topic}/search", request -> events(request, this::search));
    routes.get("/api/topics/{topic}/live", request -> events(request, LiveMessages::run));
    routes.get("/api/topics/{topic}/export", this::export);
    routes.get(
        "/api/topics/{topic}/scheduled",
        request ->
            Answer.json(clients.ask(it -> ScheduledMessages.page(decoding(request), it, request))));
    changes.change(
        "DELETE",
        "/api/topics/{topic}/scheduled/{partition}/{offset}",
        "cancel scheduled message {partition}/{offset} of {topic}",
        request -> done(it -> ScheduledMessages.cancel(it, request)));
    new ImportRoutes(clients, schemas.folder()).addTo(routes, changes);
    changes.change("POST", messages, "send a message to {topic}", this::send);
    changes.change(
        "POST", one + "/copy", "copy message {partition}/{offset} of {topic}", this::copy);
    changes.change(
        "POST",
        one + "/resend",
        "send message {partition}/{offset} of {topic} again",
        this::resend);
    routes.get("/api/topics/{topic}/schema", this::schema);
    changes.change(
        "POST", "/api/topics/{topic}/schema", "set the schema of {topic}", this::setSchema);
    changes.change(
        "DELETE", "/api/topics/{topic}/schema", "remove the schema of {topic}", this::removeSchema);
    String formats = "/api/topics/{topic}/formats";
    routes.get(
        formats,
        request -> Answer.json(schemas.savedFormats(request.name("topic"), request.user())));
    changes.change(
        "POST", formats, "choose the key and value formats of {topic}", this::saveFormats);
  }

  private Decoding decoding(Request request) {
    return schemas.decodingOf(request.name("topic"), request);
  }

  private String consumedFrom(Request request) {
    return clients.ask(it -> ScheduleTargets.consumedFrom(it, request.name("topic")));
  }

  private Encoding encoding(Request request) throws IOException {
    String topic = consumedFrom(request);
    return request.flag("plain")
        ? Encoding.PLAIN
        : schemas.encoding(
            topic,
            request,
            test -> clients.ask(it -> new RecentMessages(it, topic).anyMatch(test)));
  }

  private Answer events(Request request, Telling telling) {
    return new Answer.Events(
        events -> clients.run(client -> telling.tell(decoding(request), client, request, events)));
  }

  private void search(Decoding decoding, Cluster client, Request request, EventStream events)
      throws IOException {
    Search.run(
        decoding,
        client,
        request,
        request.text("in").equals(SearchText.EXACT_KEY)
            ? partitionsOfKey(client, request)
            : Set.of(),
        events);
  }

  /**
   * Where the default partitioner puts the searched key, in each encoding that the key may have.
   */
  private Set<Integer> partitionsOfKey(Cluster client, Request request) throws IOException {
    String topic = request.name("topic");
    String text = request.text("text");
    Encoding encoding = encoding(request);
    List<ByteBuffer> keys = new ArrayList<>();
    try {
      encoding.key(text).ifPresent(keys::add);
    } catch (BadRequestException _) {
      // The search reads all partitions in any case.
    }
    if (keys.isEmpty()) {
      boolean hasNumbers =
          new RecentMessages(client, topic).anyMatch(it -> Payload.numberOf(it.key()) != null);
      (hasNumbers
              ? List.of(PayloadFormat.LONG, PayloadFormat.INTEGER)
              : List.of(PayloadFormat.STRING))
          .forEach(it -> it.encode(text).ifPresent(keys::add));
    }
    int partitions = client.topic(topic).partitions().size();
    return keys.stream()
        .map(
            key ->
                Partitioner.byKey()
                    .partition(
                        new ProducerRecord<>(topic, null, null, key, null, List.of()),
                        Payload.bytesOf(key),
                        partitions))
        .collect(Collectors.toSet());
  }

  private Answer saveFormats(Request request) throws IOException {
    schemas.saveFormats(clients.ask(it -> it.topic(request.name("topic"))).name(), request);
    return Answer.done();
  }

  private Answer export(Request request) {
    Decoding decoding = decoding(request);
    Export export = clients.ask(client -> Export.of(client, request, decoding));
    boolean onlyPending =
        !request.flag("all") && !consumedFrom(request).equals(request.name("topic"));
    if (onlyPending) {
      clients.run(client -> PendingExport.requirePossible(client, export.offsets()));
    }
    boolean isCsv = Csv.isWanted(request);
    return Answer.export(
        request.name("topic") + (onlyPending ? "-pending" : "") + (isCsv ? ".csv" : ".jsonl"),
        out -> {
          Transfer.Sink sink =
              isCsv
                  ? MessageCsv.begin(out, decoding)
                  : record -> Transfer.writeLine(record, decoding, out);
          clients.run(
              client ->
                  export.writeTo(client, onlyPending ? new PendingExport(client, sink) : sink));
        });
  }

  private Answer send(Request request) throws IOException {
    Encoding encoding = encoding(request);
    Sending.Draft draft = request.body(Sending.Draft.class);
    refuseMisfitAmongNumbers(request, "key", draft.key(), ConsumerRecord::key);
    refuseMisfitAmongNumbers(request, "value", draft.value(), ConsumerRecord::value);
    return done(
        client ->
            Sending.send(client, client.topic(request.name("topic")).name(), draft, encoding));
  }

  /**
   * Text, or a number of another size, would break every consumer that expects a binary number.
   * Scripts that name no format are not checked.
   */
  private void refuseMisfitAmongNumbers(
      Request request,
      String part,
      @Nullable String text,
      Function<ConsumerRecord<ByteBuffer, ByteBuffer>, @Nullable ByteBuffer> payload) {
    String chosen = request.text(part + "Format");
    if (text == null || chosen.isEmpty() || request.flag("plain")) {
      return;
    }
    PayloadFormat format = PayloadFormat.named(chosen);
    String topic = consumedFrom(request);
    Decoding decoding = schemas.decodingOf(topic, request);
    Set<Integer> sizes = new HashSet<>();
    Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> isNoNumber =
        it -> {
          ByteBuffer bytes = payload.apply(it);
          if (bytes == null) {
            return false;
          }
          sizes.add(bytes.remaining());
          return Payload.numberOf(bytes) == null
              || (format.usesSchemas()
                  && (part.equals("key") ? decoding.key(it) : decoding.value(it))
                      instanceof Decoded.AsJson);
        };
    boolean hasNumbers =
        !clients.ask(it -> new RecentMessages(it, topic).anyMatch(isNoNumber)) && sizes.size() == 1;
    if (hasNumbers
        && format
            .encode(text)
            .filter(it -> !format.isBinary() || !sizes.contains(it.remaining()))
            .isPresent()) {
      throw new BadRequestException(
          "nothing was sent: recent %ss of this topic are binary numbers. Choose the %s format %s, or choose plain text"
              .formatted(part, part, sizes.contains(Integer.BYTES) ? "Integer" : "Long or Double"));
    }
  }

  private Answer resend(Request request) throws IOException {
    Encoding encoding = encoding(request);
    Sending.Edits edits = request.body(Sending.Edits.class);
    return done(
        client -> Sending.resend(client, OneMessage.find(client, request), edits, encoding));
  }

  private Answer copy(Request request) {
    String target = request.body(String.class);
    return done(client -> Transfer.copy(client, request, client.topic(target).name()));
  }

  private Answer done(Consumer<Cluster> change) {
    clients.run(change::accept);
    return Answer.done();
  }

  private Answer schema(Request request) throws IOException {
    return Answer.json(schemas.nameOf(request.name("topic")));
  }

  private Answer setSchema(Request request) throws IOException {
    schemas.set(request.name("topic"), request.body(Schemas.TopicSchema.class));
    return Answer.done();
  }

  private Answer removeSchema(Request request) throws IOException {
    schemas.set(request.name("topic"), null);
    return Answer.done();
  }
}
