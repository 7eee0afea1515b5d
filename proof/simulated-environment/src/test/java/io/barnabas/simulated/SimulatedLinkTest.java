package io.barnabas.simulated;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Exchange;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport.FrameHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SimulatedLinkTest {
  private static final int PORT = 9092;
  private static final long SECOND_NS = 1_000_000_000;

  private final SimulatedWorld world = new SimulatedWorld(3);
  private final SimulatedVolume here = world.newVolume(Path.of("/here"));
  private final SimulatedVolume there = world.newVolume(Path.of("/there"));
  private final SimulatedProcess client = world.start(here, 1);
  private final SimulatedProcess server = world.start(there, 1);
  private final Shard shard = client.shards().getFirst();
  private final List<String> asked = new ArrayList<>();
  private final List<String> heard = new ArrayList<>();

  private final class Echo implements FrameHandler {
    @Override
    public void onFrame(Exchange exchange) {
      String text = UTF_8.decode(exchange.frame().duplicate()).toString();
      asked.add(text);
      exchange.respond(Outbound.of(bytes(text)));
    }

    @Override
    public void onClosed() {
      asked.add("closed");
    }
  }

  private final class Listener implements AnswerHandler {
    @Override
    public void onAnswer(LentFrame frame) {
      heard.add(UTF_8.decode(frame.bytes().duplicate()).toString());
      frame.release().run();
    }

    @Override
    public void onClosed(IOException reason) {
      heard.add("closed");
    }
  }

  private static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(UTF_8));
  }

  @BeforeEach
  void listen() {
    server.transport().listen(SimulatedNetwork.address(PORT), _ -> new Echo());
    world.runFor(SECOND_NS);
  }

  private OutboundConnection connect() {
    List<OutboundConnection> opened = new ArrayList<>();
    shard.execute(
        () ->
            opened.add(
                client.transport().connect(shard, SimulatedNetwork.address(PORT), new Listener())));
    world.runFor(SECOND_NS);
    return opened.getFirst();
  }

  private void send(OutboundConnection connection, String text) {
    shard.execute(() -> connection.send(Outbound.of(bytes(text))));
  }

  @Test
  void whatIsSentOverACutLinkArrivesInOrderWhenItHeals() {
    OutboundConnection connection = connect();
    SimulatedLink way = world.network().link(here, there);
    send(connection, "a");
    world.runFor(SECOND_NS);
    way.cut();
    send(connection, "b");
    send(connection, "c");
    world.runFor(60 * SECOND_NS);
    assertThat(asked).containsExactly("a");
    way.heal();
    send(connection, "d");
    world.runFor(SECOND_NS);
    assertThat(asked).containsExactly("a", "b", "c", "d");
    assertThat(heard).isEqualTo(asked);
  }

  @Test
  void aLinkThatIsCutOneWayCarriesTheOtherWay() {
    OutboundConnection connection = connect();
    SimulatedLink back = world.network().link(there, here);
    back.cut();
    send(connection, "a");
    world.runFor(60 * SECOND_NS);
    assertThat(asked).containsExactly("a");
    assertThat(heard).isEmpty();
    back.heal();
    world.runFor(SECOND_NS);
    assertThat(heard).containsExactly("a");
  }

  @Test
  void theEndOfAMachineBehindACutLinkIsHeardOfWhenItHeals() {
    connect();
    SimulatedLink back = world.network().link(there, here);
    back.cut();
    server.crash();
    world.runFor(60 * SECOND_NS);
    assertThat(heard).isEmpty();
    back.heal();
    world.runFor(SECOND_NS);
    assertThat(heard).containsExactly("closed");
  }

  @Test
  void aSlowLinkDelaysWhatIsSent() {
    OutboundConnection connection = connect();
    world.network().link(here, there).slowBy(5 * SECOND_NS);
    send(connection, "a");
    world.runFor(4 * SECOND_NS);
    assertThat(asked).isEmpty();
    world.runFor(2 * SECOND_NS);
    assertThat(heard).containsExactly("a");
  }

  @Test
  void aProcessThatEndsLeavesItsConnections() {
    connect();
    client.kill();
    world.runFor(SECOND_NS);
    assertThat(asked).containsExactly("closed");
    assertThat(heard).isEmpty();
  }
}
