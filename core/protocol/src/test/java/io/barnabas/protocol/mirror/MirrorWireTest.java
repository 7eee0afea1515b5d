package io.barnabas.protocol.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorCommand.Alter;
import io.barnabas.protocol.mirror.MirrorCommand.Change;
import io.barnabas.protocol.mirror.MirrorCommand.Cut;
import io.barnabas.protocol.mirror.MirrorCommand.Delete;
import io.barnabas.protocol.mirror.MirrorCommand.Pin;
import io.barnabas.protocol.mirror.MirrorCommand.Seen;
import io.barnabas.protocol.mirror.MirrorCommand.TopicCut;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MirrorWireTest {
  private static final Cut CUT =
      new Cut(List.of(new TopicCut(new Seen(new Uuid(1, 2), 3), Uuid.ZERO, 4, Map.of(5, 6L))));

  @Test
  void commandsOfAnySizeArriveWhole() {
    for (MirrorCommand command :
        List.of(
            CUT,
            new Delete(),
            new Alter(Map.of("a", "é\n,"), List.of("b")),
            new Change(Action.FAILOVER, Collections.nCopies(10_000, "orders")))) {
      var resource = MirrorWire.request("old", command).resources().getFirst();
      assertThat(resource.configs()).allMatch(it -> MessageWriter.canWrite(it.value()));
      assertThat(MirrorWire.command(resource)).isEqualTo(command);
    }
  }

  private static byte[] encoded(MirrorCommand command) {
    return SizedFields.encode(out -> MirrorCodec.write(out, command));
  }

  private static MirrorCommand decoded(ByteBuffer bytes, String name, int maxElements) {
    return SizedFields.decode(bytes, maxElements, in -> MirrorCodec.readMirrorCommand(in, name));
  }

  @Test
  void theFormatIsFixedAndLaterComponentsAreSkipped() {
    String fields = "0000000000000007" + "0000000161";
    assertThat(HexFormat.of().formatHex(encoded(new Pin(7, "a")))).isEqualTo("0000000d" + fields);
    assertThat(
            decoded(ByteBuffer.wrap(HexFormat.of().parseHex("0000000e" + fields + "01")), "Pin", 9))
        .isEqualTo(new Pin(7, "a"));
  }

  @Test
  void damagedInputIsRefusedOrDiffers() {
    byte[] whole = encoded(CUT);
    assertThatThrownBy(() -> decoded(ByteBuffer.wrap(whole), "Cut", 1))
        .hasMessageContaining("too large");
    assertThatThrownBy(() -> decoded(ByteBuffer.wrap(whole), "Later", 99))
        .hasMessageContaining("later release");
    for (int at = 0; at < whole.length; at++) {
      ByteBuffer part = ByteBuffer.wrap(whole, 0, at);
      assertThatThrownBy(() -> decoded(part, "Cut", 99)).isInstanceOf(RefusedException.class);
      try {
        assertThat(decoded(ByteBuffer.wrap(whole.clone()).put(at, (byte) -1), "Cut", 99))
            .isNotEqualTo(CUT);
      } catch (RefusedException e) {
        assertThat(e.error()).isEqualTo(ErrorCode.INVALID_REQUEST);
      }
    }
  }

  @Test
  void aNodeWithoutMirroringIsToldByWhatItsResponseLacksAndNotByItsWords() {
    var refusal =
        new IncrementalAlterConfigsResponse.AlterConfigsResourceResponse()
            .resourceType(MirrorWire.RESOURCE_TYPE)
            .errorCode(ErrorCode.INVALID_REQUEST.code());
    var response = new IncrementalAlterConfigsResponse().responses(List.of(refusal));

    refusal.errorMessage("Unbekannter Typ");
    assertThatThrownBy(() -> MirrorWire.check(response)).hasMessageContaining("without mirroring");
    refusal.errorMessage("No topic is named resource type");
    MirrorWire.noteOffset(response, 7);
    assertThatThrownBy(() -> MirrorWire.check(response))
        .hasMessage("No topic is named resource type");
  }

  @Test
  void aDescriptionIsNoAnswerToAQuestion() {
    var empty = new MirrorDescription(List.of(), List.of(), List.of(), List.of());
    var result =
        new DescribeConfigsResponse.DescribeConfigsResult().configs(MirrorWire.entries(empty));

    assertThatThrownBy(
            () ->
                MirrorWire.answer(
                    new DescribeConfigsResponse().results(List.of(result)),
                    MirrorAnswer.Compared.class))
        .hasMessageContaining("malformed");
  }
}
