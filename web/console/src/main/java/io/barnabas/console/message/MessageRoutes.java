package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.Encoding;
import io.barnabas.console.schema.Schemas;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.EventStream;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.metadata.acl.Operation;
import io.barnabas.metadata.acl.ResourceType;
import java.io.IOException;
import java.util.function.Consumer;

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
    routes.get("/api/topics/{topic}/search", request -> events(request, Search::run));
    routes.get("/api/topics/{topic}/live", request -> events(request, LiveMessages::run));
    routes.get("/api/topics/{topic}/export", this::export);
    changes.change(
        "POST", "/api/topics/{topic}/import", "import messages into {topic}", this::importFile);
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
  }

  private Decoding decoding(Request request) {
    return schemas.decoding(request.name("topic"), request.permit());
  }

  private Encoding encoding(Request request) throws IOException {
    String topic = request.name("topic");
    return request.flag("plain")
        ? Encoding.PLAIN
        : schemas.encoding(
            topic,
            request.permit(),
            test -> clients.ask(it -> new RecentMessages(it, topic).anyMatch(test)));
  }

  private Answer events(Request request, Telling telling) {
    return new Answer.Events(
        events -> clients.run(client -> telling.tell(decoding(request), client, request, events)));
  }

  private Answer export(Request request) {
    TopicOffsets offsets = clients.ask(client -> Transfer.plan(client, request));
    boolean isCsv = Csv.isWanted(request);
    return Answer.export(
        request.name("topic") + (isCsv ? ".csv" : ".jsonl"),
        out -> {
          Transfer.Sink sink =
              isCsv
                  ? MessageCsv.begin(out, decoding(request))
                  : record -> Transfer.writeLine(record, out);
          clients.run(client -> Transfer.export(client, offsets, sink));
        });
  }

  private Answer importFile(Request request) throws IOException {
    return Answer.json(
        clients.ask(
            client -> {
              String topic = target(client, request, request.name("topic"));
              ImportTimes times = ImportTimes.chosen(request.text("times"), client, topic);
              return Transfer.importFrom(
                  client, topic, request.body().array(), times, Partitioning.of(request));
            }));
  }

  private Answer send(Request request) throws IOException {
    Encoding encoding = encoding(request);
    Sending.Draft draft = request.body(Sending.Draft.class);
    return done(
        client ->
            Sending.send(client, target(client, request, request.name("topic")), draft, encoding));
  }

  private Answer resend(Request request) throws IOException {
    Encoding encoding = encoding(request);
    Sending.Edits edits = request.body(Sending.Edits.class);
    return done(
        client -> Sending.resend(client, OneMessage.find(client, request), edits, encoding));
  }

  private Answer copy(Request request) {
    String target = request.body(String.class);
    return done(client -> Transfer.copy(client, request, target(client, request, target)));
  }

  /** Writing to a topic that is not there would create it, with the rights of the node. */
  private static String target(Cluster client, Request request, String topic) {
    return request.permit().allows(Operation.CREATE, ResourceType.TOPIC, topic)
        ? topic
        : client.topic(topic).name();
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
