package io.barnabas.protocol.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.barnabas.protocol.mirror.Difference.Severity;
import io.barnabas.protocol.mirror.MirrorAnswer.Origin;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorCommand.Seen;
import io.barnabas.protocol.mirror.MirrorDescription.Part;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Pins the wire format of the mirror tool and brokers of the previous release. All fields have
 * distinct values, to detect swapped fields.
 */
class ReleasedMirrorWireTest {
  private static final byte LINK = 109;
  private static final Seen SEEN = new Seen(new Uuid(1, 2), 3);
  private static final MirrorPartition.End END = new MirrorPartition.End(4, 5, 6);
  private static final List<MirrorCommand.TopicCut> CUTS =
      List.of(new MirrorCommand.TopicCut(SEEN, new Uuid(4, 5), 6, Map.of(7, 8L)));

  private static final MirrorProgress.Gaps GAPS = new MirrorProgress.Gaps(10, 11, 12);
  private static final List<OffsetSpan> SPANS = List.of(new OffsetSpan("s", 13, 14, 15));
  private static final List<Difference> DIFFERENCES =
      Stream.of(Severity.REMARK, Severity.PASSING, Severity.OMITTED, Severity.LASTING)
          .map(it -> new Difference(it, "t", "u"))
          .toList();

  private static final Map<String, MirrorCommand> COMMANDS =
      Map.ofEntries(
          Map.entry("Create", new MirrorCommand.Create(Map.of("a", "é"))),
          Map.entry("Alter", new MirrorCommand.Alter(Map.of("a", "b"), List.of("c"))),
          Map.entry("Start", new MirrorCommand.Start(List.of("a.*"))),
          Map.entry("Delete", new MirrorCommand.Delete()),
          Map.entry("Change.pause", change(Action.PAUSE)),
          Map.entry("Change.resume", change(Action.RESUME)),
          Map.entry("Change.cutover", change(Action.CUTOVER)),
          Map.entry("Change.cancel", change(Action.CANCEL_CUTOVER)),
          Map.entry("Change.failover", change(Action.FAILOVER)),
          Map.entry("Failback", new MirrorCommand.Failback(List.of("a"))),
          Map.entry("Recover", new MirrorCommand.Recover(List.of("a"))),
          Map.entry("Rewind", new MirrorCommand.Rewind(CUTS, 9, true)),
          Map.entry("Pin", new MirrorCommand.Pin(1, "a")),
          Map.entry("Grow", new MirrorCommand.Grow(SEEN, 4)),
          Map.entry("Configure", new MirrorCommand.Configure(SEEN, Map.of("a", "b"), List.of("c"))),
          Map.entry("NoteAcls", new MirrorCommand.NoteAcls(List.of(1L), List.of(2L))),
          Map.entry(
              "Begin", new MirrorCommand.Begin(List.of(new MirrorCommand.Begun(SEEN, List.of(4))))),
          Map.entry("NoteGaps", new MirrorCommand.NoteGaps(SEEN, Map.of(4, GAPS))),
          Map.entry("Stop", new MirrorCommand.Stop(List.of(SEEN))),
          Map.entry(
              "Seal",
              new MirrorCommand.Seal(
                  List.of(new MirrorCommand.Ends(SEEN, List.of(END), List.of(7))))),
          Map.entry("Promote", new MirrorCommand.Promote(List.of(SEEN))),
          Map.entry("Cut", new MirrorCommand.Cut(CUTS)));

  private static final MirrorDescription DESCRIPTION =
      new MirrorDescription(
          List.of(new LinkDescription("a", 1, Map.of("b", "c"), List.of("d"), "e", List.of("f"))),
          Stream.of(MirrorState.values()).map(ReleasedMirrorWireTest::topic).toList(),
          Stream.of(Phase.values())
              .map(
                  it ->
                      new MirrorProgress(
                          "a", 1, 2, it, 3, 4, 5, 6, 7, 8, 9, "b", MirrorProgress.Gaps.NONE))
              .toList(),
          List.of(new LinkReport("a", 1, 2, "b", List.of("c"), List.of("d"), List.of())));

  /** Includes the fields that 0.4.0 appended. */
  private static final MirrorDescription LATER_DESCRIPTION =
      new MirrorDescription(
          List.of(),
          List.of(),
          List.of(new MirrorProgress("a", 1, 2, Phase.COPYING, 3, 4, 5, 6, 7, 8, 9, "b", GAPS)),
          List.of(new LinkReport("a", 1, 2, "b", List.of("c"), List.of("d"), DIFFERENCES)));

  private static final Map<String, MirrorQuestion> QUESTIONS =
      Map.of(
          "Compare",
          new MirrorQuestion.Compare(List.of("a"), List.of("b"), true),
          "CompareRecords",
          new MirrorQuestion.CompareRecords(SPANS, true),
          "ReadOffsets",
          new MirrorQuestion.ReadOffsets(1),
          "FindReads",
          new MirrorQuestion.FindReads("a", SPANS),
          "FindShareStart",
          new MirrorQuestion.FindShareStart("a", new Uuid(1, 2), 3));

  private static final List<MirrorAnswer.Offset> OFFSETS =
      Stream.of(Origin.LINK, Origin.EARLIER, Origin.CONSUMER, Origin.JUMP)
          .map(it -> new MirrorAnswer.Offset("b", 1, 2, it))
          .toList();
  private static final Map<String, MirrorAnswer> ANSWERS =
      Map.of(
          "Compared",
          new MirrorAnswer.Compared(DIFFERENCES, 1, 2, SPANS),
          "Records",
          new MirrorAnswer.Records(SPANS, List.of(new OffsetSpan("a", 1, 2, 3)), 4, 5),
          "Offsets",
          new MirrorAnswer.Offsets(List.of(new MirrorAnswer.Group("a", true, false, OFFSETS))),
          "Reads",
          new MirrorAnswer.Reads(SPANS),
          "ShareStart",
          new MirrorAnswer.ShareStart(1));

  private final Properties released = new Properties();

  private static MirrorCommand change(Action action) {
    return new MirrorCommand.Change(action, List.of("a"));
  }

  private static MirrorTopicDescription topic(MirrorState state) {
    var partition = new MirrorPartition(true, END, new MirrorPartition.Cut(7, 8));
    return new MirrorTopicDescription(
        "a", new Uuid(1, 2), "b", state, 3, "c", new Uuid(9, 10), 11, false, List.of(partition));
  }

  @BeforeEach
  void load() throws IOException {
    for (String file :
        List.of("/mirror-wire-0.3.0.txt", "/mirror-wire-0.4.0.txt", "/mirror-wire-0.5.0.txt")) {
      try (Reader in = new InputStreamReader(getClass().getResourceAsStream(file), UTF_8)) {
        released.load(in);
      }
    }
  }

  @Test
  void everyCommand() {
    COMMANDS.forEach(
        (name, command) -> {
          var value =
              new AlterableConfig()
                  .name(name.replaceFirst("\\..*", ""))
                  .value(released.getProperty(name));
          var resource =
              new AlterConfigsResource()
                  .resourceType(LINK)
                  .resourceName("east")
                  .configs(List.of(value));
          assertThat(MirrorWire.command(resource)).as(name).isEqualTo(command);
          assertThat(MirrorWire.request("east", command).resources()).containsExactly(resource);
        });
  }

  @Test
  void everyQuestion() {
    QUESTIONS.forEach(
        (name, question) -> {
          var resource =
              new DescribeConfigsResource()
                  .resourceType(LINK)
                  .resourceName("east")
                  .configurationKeys(List.of("?" + name, released.getProperty(name)));
          assertThat(MirrorWire.question(resource)).as(name).contains(question);
          assertThat(MirrorWire.ask("east", question).resources()).containsExactly(resource);
        });
  }

  @Test
  void everyAnswer() {
    ANSWERS.forEach(
        (name, answer) -> {
          var entries = entries(name, name);
          assertThat(MirrorWire.answer(response(entries), MirrorAnswer.class)).isEqualTo(answer);
          assertThat(MirrorWire.entries(answer)).as(name).isEqualTo(entries);
        });
  }

  @Test
  void aDescriptionWithGapsAndDifferences() {
    var entries = entries("description", "description.later");
    assertThat(MirrorWire.description(response(entries))).isEqualTo(LATER_DESCRIPTION);
    assertThat(MirrorWire.entries(LATER_DESCRIPTION)).isEqualTo(entries);
  }

  private List<DescribeConfigsResourceResult> entries(String name, String property) {
    return List.of(
        new DescribeConfigsResourceResult()
            .name(name)
            .value(released.getProperty(property))
            .readOnly(true));
  }

  private static DescribeConfigsResponse response(List<DescribeConfigsResourceResult> entries) {
    return new DescribeConfigsResponse()
        .results(List.of(new DescribeConfigsResult().configs(entries)));
  }

  @Test
  void theRequestForADescription() {
    var resource = MirrorWire.describe("east", Part.values()).resources().getFirst();
    assertThat(resource.resourceType()).isEqualTo(LINK);
    assertThat(resource.resourceName()).isEqualTo("east");
    assertThat(resource.configurationKeys()).contains("LINKS", "TOPICS", "PROGRESS", "REPORTS");
    assertThat(MirrorWire.ALL_LINKS).isEmpty();
  }

  /** The released tool refuses a description with a state or a phase that it does not know. */
  @Test
  void aDescriptionWithEveryStateAndPhase() {
    var theirs =
        new DescribeConfigsResourceResult()
            .name("description")
            .value(released.getProperty("description"));
    var result = new DescribeConfigsResult().configs(List.of(theirs));
    assertThat(MirrorWire.description(new DescribeConfigsResponse().results(List.of(result))))
        .isEqualTo(DESCRIPTION);

    ByteBuffer ours =
        ByteBuffer.wrap(
            Base64.getDecoder().decode(MirrorWire.entries(DESCRIPTION).getFirst().value()));
    ByteBuffer expected = ByteBuffer.wrap(Base64.getDecoder().decode(theirs.value()));
    ours.getInt();
    expected.getInt();
    // The released tool skips appended fields, so each element of the four lists only has to start
    // with the released bytes.
    for (int list = 0; list < 4; list++) {
      int count = expected.getInt();
      assertThat(ours.getInt()).isEqualTo(count);
      for (int element = 0; element < count; element++) {
        assertThat(sized(ours)).startsWith(sized(expected));
      }
    }
  }

  private static byte[] sized(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return bytes;
  }

  @Test
  void theOffsetOfACommand() {
    var response =
        new IncrementalAlterConfigsResponse()
            .responses(List.of(new AlterConfigsResourceResponse().resourceType(LINK)));
    MirrorWire.noteOffset(response, 7);
    assertThat(response.unknownTaggedFields()).containsExactly(tagged("0000000000000007"));
    assertThat(MirrorWire.offsetIn(response)).isEqualTo(7);
  }

  @Test
  void theOriginOfANewTopic() {
    var origin = new MirrorOrigin("a", new Uuid(1, 2));
    CreatableTopic topic = origin.addTo(new CreatableTopic());
    assertThat(topic.unknownTaggedFields())
        .containsExactly(tagged("0000001900000001610000001000000000000000010000000000000002"));
    assertThat(MirrorOrigin.in(topic)).contains(origin);
  }

  /** The tool recognizes stranded records by these words. */
  @Test
  void theTextOfStrandedRecords() {
    String text = "partition s-13: the offsets 14 to 14 are stranded at the source";
    assertThat(Difference.stranded(SPANS.getFirst()).text()).startsWith(text);
    assertThat(new Difference(Severity.LASTING, "s", text).isStranded()).isTrue();
  }

  private static RawTaggedField tagged(String hex) {
    return new RawTaggedField(10_001, ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
  }
}
