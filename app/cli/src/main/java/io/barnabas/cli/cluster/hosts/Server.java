package io.barnabas.cli.cluster.hosts;

/** Names what may run on a host. */
enum Server {
  BARNABAS("kafka", "Barnabas"),
  ZOOKEEPER("zookeeper", "ZooKeeper");

  /** What the names of its scripts begin with. */
  final String script;

  final String title;

  Server(String script, String title) {
    this.script = script;
    this.title = title;
  }
}
