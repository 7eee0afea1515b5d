package io.barnabas.config;

/** A broker's settings for remote storage tasks and reads. */
public record RemoteLogConfig(
    long taskIntervalMs,
    int fetchMaxWaitMs,
    long listOffsetsTimeoutMs,
    long copyBytesPerSecond,
    long fetchBytesPerSecond,
    boolean followersSkipUploaded) {
  static RemoteLogConfig read(ConfigValues values) {
    return new RemoteLogConfig(
        values.longOf("remote.log.manager.task.interval.ms"),
        values.intOf("remote.fetch.max.wait.ms"),
        values.longOf("remote.list.offsets.request.timeout.ms"),
        values.longOf("remote.log.manager.copy.max.bytes.per.second"),
        values.longOf("remote.log.manager.fetch.max.bytes.per.second"),
        values.booleanOf("follower.fetch.last.tiered.offset.enable"));
  }
}
