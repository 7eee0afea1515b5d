package io.barnabas.cli.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.storage.StorageCommand;
import io.barnabas.environment.real.NioVolume;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataCommandTest {
  private static final String ID = "AAAAAAAAAAEAAAAAAAAAAQ";
  private static final String FILE =
      """
    {"clusterId":"c","epoch":3,"endOffset":50,"records":[
    {"type":"FEATURE_LEVEL_RECORD","data":{"name":"metadata.version","featureLevel":30}},
    {"type":"FEATURE_LEVEL_RECORD","data":{"name":"eligible.leader.replicas.version","featureLevel":1}},
    {"type":"REGISTER_BROKER_RECORD","data":{"brokerId":1,"fenced":false,"endPoints":[{"name":"A","host":"h","port":40000}]}},
    {"type":"TOPIC_RECORD","data":{"name":"orders","topicId":"%s"}},
    {"type":"PARTITION_RECORD","data":{"partitionId":0,"topicId":"%<s","replicas":[1,2,3],"isr":[1,3],"leader":1,"leaderEpoch":4}},
    {"type":"USER_SCRAM_CREDENTIAL_RECORD","data":{"name":"alice","mechanism":1,"salt":"AQID"}},
    {"type":"CLIENT_QUOTA_RECORD","data":{"entity":[{"entityType":"user","entityName":null}],"key":"request_percentage","value":0.5}}
    ]}
    """
          .formatted(ID);

  @TempDir Path folder;
  private String config;

  @BeforeEach
  void configure() throws IOException {
    config =
        Files.writeString(folder.resolve("server.properties"), "log.dirs=" + folder.resolve("data"))
            .toString();
  }

  private ToolRun importing(String text, String... options) throws IOException {
    Path file = Files.writeString(folder.resolve("metadata.json"), text);
    return ToolRun.of(
        MetadataCommand::create,
        Stream.concat(Stream.of("import", "--config", config, file.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  private ToolRun export() {
    return ToolRun.of(MetadataCommand::create, "export", "--config", config);
  }

  @Test
  void whatIsImportedComesOutAgainWithAllCountsAhead() throws IOException {
    assertThat(importing(FILE).err()).isEmpty();
    String exported = export().out();
    assertThat(exported.replace("\"", ""))
        .contains(
            "epoch:1003,endOffset:100000050",
            "fenced:true",
            "port:40000",
            "salt:AQID",
            "entityName:null",
            "value:0.5",
            "isr:[]",
            "leader:-1",
            "leaderEpoch:1004",
            "eligibleLeaderReplicas:[1,3]",
            "nextProducerId:100000000");
    assertThat(importing(exported).out()).contains("The former metadata log is kept as");
    assertThat(export().out()).hasLineCount((int) exported.lines().count());
  }

  @Test
  void theParentOfALogDirectoryIsNotTakenForANewMachine() throws IOException {
    Path inner = Files.createDirectories(folder.resolve("data/kafka"));
    Files.writeString(inner.resolve("meta.properties"), "version=1\nnode.id=1\ncluster.id=c\n");

    assertThat(importing(FILE).err()).contains(inner + " is a log directory");
    assertThat(folder.resolve("data/meta.properties")).doesNotExist();
  }

  @Test
  void aBadFileGetsOneLineAndChangesNothing() throws IOException {
    Map<String, String> complaints =
        Map.of(
            FILE.substring(0, FILE.lastIndexOf("]}")),
            "line 9",
            FILE.replace("TOPIC_RECORD", "TROPIC_RECORD"),
            "line 5: there is no type of record TROPIC_RECORD",
            FILE.replace("isr", "irs"),
            "line 6: Unrecognized field",
            FILE.replaceFirst(ID, "x"),
            "line 5",
            FILE.replace("\"orders\"", "null"),
            "line 5",
            FILE.replaceAll(".*TOPIC_RECORD.*", ""),
            "There is no topic",
            FILE.replace(":30", ":0"),
            "no metadata.version",
            "{}",
            "clusterId");
    for (Map.Entry<String, String> bad : complaints.entrySet()) {
      assertThat(importing(bad.getKey()).err()).contains(bad.getValue()).hasLineCount(1);
    }
    assertThat(folder.resolve("data")).doesNotExist();
    assertThat(export().err()).contains("there is no metadata log");
  }

  @Test
  void aNodeThatRunsOrKnowsMoreOrIsOfAnotherClusterIsLeftAlone() throws IOException {
    ToolRun.of(
        StorageCommand::create,
        "format",
        "-t",
        "c",
        "-c",
        config,
        "--release-version",
        "4.0",
        "--feature",
        "group.version=0");
    String before = export().out();
    assertThat(before)
        .contains("\"featureLevel\":25", "transaction.version")
        .doesNotContain("group.version", "eligible");
    try (Closeable _ = new NioVolume().lock(folder.resolve("data/.lock"))) {
      assertThat(importing(FILE).err()).contains("stop all nodes");
    }
    assertThat(importing(FILE.replace("\"c\"", "\"d\"")).err())
        .contains("is of cluster d, and this node of cluster c");
    String older = FILE.replace("\"epoch\":3", "\"epoch\":0");
    assertThat(importing(older).err()).contains("this node has newer metadata");
    assertThat(export().out()).isEqualTo(before);
    assertThat(importing(older, "--force").exitCode()).isZero();
  }

  @Test
  void aClusterInZooKeeperIsLeftToThat() throws IOException {
    Files.writeString(Path.of(config), "zookeeper.connect=localhost:2181");
    assertThat(export().err()).contains("in ZooKeeper");
  }
}
