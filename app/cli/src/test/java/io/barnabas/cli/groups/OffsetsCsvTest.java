package io.barnabas.cli.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.UsageException;
import io.barnabas.client.TopicPartition;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OffsetsCsvTest {
  private static final SortedMap<TopicPartition, Long> OFFSETS =
      new TreeMap<>(Map.of(new TopicPartition("a", 0), 7L, new TopicPartition("b", 1), 8L));

  @Test
  void one_group_is_written_without_its_id() {
    assertThat(OffsetsCsv.write("g", OFFSETS, false)).containsExactly("a,0,7", "b,1,8");
    assertThat(OffsetsCsv.read(List.of("a,0,7", "", "b, 1 ,8"), "g", "the file"))
        .containsExactly(Map.entry("g", OFFSETS));
  }

  @Property
  void what_is_written_with_groups_is_read(Draw draw) {
    String group = String.join("", draw.list(1, 5, () -> draw.oneOf("\"", ",", " ", "g")));
    List<String> lines = OffsetsCsv.write(group, OFFSETS, true);
    assertThat(OffsetsCsv.read(lines, null, "the file")).containsExactly(Map.entry(group, OFFSETS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a,0", "a,x,7", "a,0,-7", "g,a,0,7,8", "a,0,7"})
  void other_lines_are_refused(String line) {
    assertThatThrownBy(() -> OffsetsCsv.read(List.of(line), null, "the file"))
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith("'" + line + "' is not topic,partition,offset");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "g;a;0;7\ng;b;1;8",
        "a\t0\t7\nb\t1\t8",
        "sep=;\nGroup;Topic;Partition;Offset\ng;a;0;7;;\n;;;\ng;b;1;8",
        "# plan\n g , a , 0 , 7 \n\"g\",\"b\",\"1\",\"8\"\n#b,1,9"
      })
  void what_spreadsheets_save_is_read(String file) {
    assertThat(OffsetsCsv.read(file.lines().toList(), "g", "the file"))
        .containsExactly(Map.entry("g", OFFSETS));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a,0,8",
        "b;1;1.200",
        "b;1;1,200",
        "b,1,1.2E+07",
        "Total,,1,15",
        "Total\t\t1\t15",
        "\"b,1,8",
        "topic,offset,partition"
      })
  void an_ambiguous_row_is_refused_with_its_place(String row) {
    assertThatThrownBy(() -> OffsetsCsv.read(List.of("a,0,7", row), "g", "plan.csv"))
        .hasMessageEndingWith("(plan.csv, line 2)");
  }
}
