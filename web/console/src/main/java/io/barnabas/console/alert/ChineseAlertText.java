package io.barnabas.console.alert;

import io.barnabas.console.group.LagTrend;
import java.util.List;

/** The sentences of {@link AlertText} in Chinese. */
final class ChineseAlertText {
  private ChineseAlertText() {}

  static String of(Finding finding, boolean isResolved) {
    return AlertText.fill(
        isResolved ? resolved(finding) : firing(finding), finding, List.of("天", "小时", "分钟", "秒"));
  }

  private static String firing(Finding finding) {
    return switch (finding.kind()) {
      case CLUSTER_UNREACHABLE -> "无法连接集群：%4$s";
      case QUORUM_LOST ->
          finding.detail().equals(Finding.ZOOKEEPER)
              ? "ZooKeeper 失去多数派或无法连接：没有活跃的 Controller，无法选举 Leader。"
              : "Controller 仲裁失去多数派或无法连接：没有活跃的 Controller，无法选举 Leader。";
      case WITHOUT_LEADER -> "离线分区：%2$,d 个，无法读写。";
      case UNDER_MIN_ISR -> "ISR 低于 min.insync.replicas 的分区：%2$,d 个，acks=all 的写入会被拒绝。";
      case BROKER_GONE -> "Broker %1$s 已宕机。";
      case DIRECTORY_FAILED -> "日志目录 %1$s 已离线。";
      case REPLICA_CORRUPT -> "此 Broker 上发现数据损坏或丢失，%2$,d 个副本等待修复，文件名见日志。";
      case REPLICA_UNWRITABLE ->
          "此 Broker 有 %2$,d 个副本无法写入：磁盘已满、无响应或故障。" + finding.ofDisk("", "以下主题正在写满磁盘，其写入已被拒绝：%4$s。");
      case UNCLEAN_ELECTION -> "发生 %2$,d 次 Unclean Leader 选举，已确认的记录可能丢失，分区名见 Controller 的日志。";
      case LOG_LINES_DROPPED -> "此节点丢弃了 %2$,d 行日志或审计日志：磁盘已满、故障或过慢。";
      case CONTROLLER_DOWN -> "Controller %1$s 已宕机：未从活跃的 Controller 拉取元数据。";
      case DISK_FILLS ->
          "磁盘空间不足：日志目录 %1$s 仅剩 %2$d%%。"
              + finding.ofDisk("预计 %3$s 后写满，增长来自：%4$s。", "以下主题正在写满磁盘，其写入已被拒绝：%4$s。");
      case CERTIFICATE_EXPIRING -> "此节点的证书 %1$s 将在 %3$s后过期（%4$s）。";
      case CERTIFICATE_EXPIRED -> "此节点的证书 %1$s 已于 %4$s 过期，客户端无法连接。";
      case DISK_SLOW -> "磁盘缓慢：日志目录 %1$s 的刷盘耗时达 200 毫秒以上。";
      case SCHEDULE_BLOCKED -> "定时主题 %1$s 的到期记录无法投递：%4$s";
      case REMOTE_STORAGE -> "此 Broker 的远程存储出错：%4$s";
      case TASK_FAILING -> "后台任务“%1$s”持续失败或已停止，详情见 barnabas doctor。";
      case UNEXPECTED_FAILURE -> "“%1$s”发生意外错误：%2$,d 次，堆栈见此节点的日志。";
      case NEAR_LIMIT ->
          DiskLimitCheck.checks(finding)
              ? "%1$s 所在的磁盘已达到"
                  + (DiskLimitCheck.lacksIops(finding) ? " IOPS " : "吞吐量")
                  + "上限：%4$s。请提高该上限，或增加磁盘或 Broker。"
              : "%1$s 已用到上限的 %2$d%%，达到 100%% 时此节点将拒绝新增。";
      case MIRROR_FAILED -> "镜像链路 %1$s 在此 Broker 上有 %2$,d 个分区失败。%4$s";
      case MIRROR_LINK -> "镜像链路 %1$s 出错：%4$s";
      case MIRROR_LAG -> "镜像链路 %1$s 落后源集群 %3$s。";
      case UNDER_REPLICATED -> "副本不足的分区：%2$,d 个。";
      case DEAD_LETTERS_BLOCKED -> "共享组 %1$s 无法写入死信，%2$,d 条记录被保留，原因见此 Broker 的日志。";
      case DEAD_LETTERS -> "共享组 %1$s 有新的死信：%2$,d 条。";
      case LAG_UNKNOWN -> "消费积压检查失败：积压告警可能已过时。";
      case HISTORY_FAILED -> "历史数据库不可用，原因见日志。";
      case MORE_GROUPS_BEHIND -> "另有 %2$,d 个消费组存在积压。";
      case GROUP_BEHIND ->
          switch (finding.trend()) {
                case STEADY -> "消费组 %1$s 的积压超过阈值 %4$s。";
                case GROWING -> "消费组 %1$s 的积压持续增长。";
                case STALLED -> "消费组 %1$s 已停滞：有成员，但已提交的偏移量没有前进。";
                case STOPPED -> "消费组 %1$s 已停止：有未读消息的分区没有消费者。如果它不再读取某个主题，请删除它在该主题的位移。";
                case WAITING -> "消费组 %1$s 正在等待未结束的事务。";
              }
              + "积压 %2$,d 条消息，最早的一条在 %3$s前。%5$s";
    };
  }

  private static String resolved(Finding finding) {
    return "已恢复："
        + switch (finding.kind()) {
          case CLUSTER_UNREACHABLE -> "集群可以连接。";
          case QUORUM_LOST -> "多数派已恢复，已有活跃的 Controller。";
          case WITHOUT_LEADER -> "没有离线分区。";
          case UNDER_MIN_ISR -> "有 Leader 的分区均不低于 min.insync.replicas。";
          case BROKER_GONE -> "Broker %1$s 不再处于宕机状态。";
          case DIRECTORY_FAILED -> "日志目录 %1$s 已上线。";
          case REPLICA_CORRUPT -> "此 Broker 没有损坏的副本。";
          case REPLICA_UNWRITABLE -> "此 Broker 的所有副本均可写入。";
          case UNCLEAN_ELECTION -> "没有新的 Unclean Leader 选举，已丢失的记录不会找回。";
          case LOG_LINES_DROPPED -> "此节点不再丢弃日志或审计日志。";
          case CONTROLLER_DOWN -> "Controller %1$s 不再处于宕机状态。";
          case DISK_FILLS -> "日志目录 %1$s 空间充足。";
          case CERTIFICATE_EXPIRING, CERTIFICATE_EXPIRED -> "证书 %1$s 已更换。";
          case DISK_SLOW -> "日志目录 %1$s 的刷盘速度已恢复。";
          case SCHEDULE_BLOCKED -> "定时主题 %1$s 在此 Broker 上已没有受阻的记录。";
          case REMOTE_STORAGE ->
              finding.about().isEmpty() ? "此 Broker 可以使用存储桶。" : "%1$s 自身已没有远程存储错误。";
          case TASK_FAILING -> "后台任务“%1$s”不再失败或停滞。";
          case UNEXPECTED_FAILURE -> "“%1$s”近期没有意外错误。";
          case NEAR_LIMIT ->
              DiskLimitCheck.checks(finding) ? "%1$s 所在的磁盘已低于上限。" : "%1$s 的用量已低于上限的 80%%。";
          case MIRROR_FAILED -> "镜像链路 %1$s 在此 Broker 上没有失败的分区。";
          case MIRROR_LINK -> "镜像链路 %1$s 在此 Broker 上不再出错。";
          case MIRROR_LAG -> "镜像链路 %1$s 在此 Broker 上不再滞后。";
          case UNDER_REPLICATED -> "有 Leader 的分区均无副本不足。";
          case DEAD_LETTERS_BLOCKED -> "此 Broker 上没有共享组 %1$s 受阻的死信。";
          case DEAD_LETTERS -> "共享组 %1$s 已有五分钟没有新的死信。";
          case LAG_UNKNOWN -> "消费积压检查正常。";
          case HISTORY_FAILED -> "历史数据库可用。";
          case MORE_GROUPS_BEHIND -> "每个积压的消费组都有单独的告警。";
          case GROUP_BEHIND ->
              switch (finding.detail()) {
                case Finding.GROUP_GONE -> "消费组 %1$s 已不存在。";
                case Finding.RULE_CHANGED -> "消费组 %1$s 的积压阈值已修改或删除，当前积压为 %2$,d。";
                default ->
                    finding.trend() == LagTrend.GROWING ? "消费组 %1$s 的积压不再增长。" : "消费组 %1$s 的积压已回落。";
              };
        };
  }
}
