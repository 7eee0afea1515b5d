package io.barnabas.broker.security;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.broker.partition.Failure;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigKey;
import io.barnabas.config.ConfigRules;
import io.barnabas.config.ConfigTable;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.security.login.InvalidLoginException;
import io.barnabas.security.tls.InvalidTlsException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates a dynamic change of this broker's security settings and cordoned directories. The
 * controller cannot, because the files are on this machine. May be used from any shard.
 */
public final class SecurityValidator {
  /**
   * Validates nothing. Used on a controller's listener, whose requests a broker has already
   * validated.
   */
  public static final SecurityValidator NONE =
      new SecurityValidator(null, () -> ClusterImage.empty(""));

  private static final int SET = 0;
  private static final int APPEND = 2;
  private static final int SUBTRACT = 3;

  private final @Nullable BrokerConfig started;
  private final Supplier<ClusterImage> image;

  public SecurityValidator(@Nullable BrokerConfig started, Supplier<ClusterImage> image) {
    this.started = started;
    this.image = image;
  }

  /**
   * One config change.
   *
   * @param operation the operation code of IncrementalAlterConfigs
   */
  public record Edit(String name, int operation, @Nullable String value) {
    public Edit(String name, @Nullable String value) {
      this(name, SET, value);
    }

    /** Omits the value, which may be a password. */
    @Override
    public String toString() {
      return name;
    }
  }

  /** Whether a resource of a request is this broker. */
  public boolean isOwn(byte type, String name) {
    return started != null
        && type == ConfigResource.Type.BROKER.id()
        && name.equals(Integer.toString(started.nodeId()));
  }

  /**
   * Completes on the calling shard with the reason why the changes are invalid, if any.
   *
   * @param replacesAll whether the edits replace all existing dynamic configs
   */
  public CompletionStage<Optional<Failure>> validate(
      Shard asker, List<Edit> edits, boolean replacesAll) {
    if (started == null || (edits.isEmpty() && !replacesAll)) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    BrokerConfig before = EffectiveConfig.of(started, image.get());
    Map<String, String> stored = before.layers().dynamicBroker();
    Map<String, String> wanted = new HashMap<>(replacesAll ? Map.of() : stored);
    Set<String> names = new HashSet<>(replacesAll ? stored.keySet() : Set.of());
    for (Edit edit : edits) {
      names.add(edit.name());
      wanted.compute(edit.name(), (name, old) -> apply(edit, old));
    }
    if (names.contains("cordoned.log.dirs")) {
      Optional<String> fault = before.withDynamic(wanted, Map.of()).storage().cordonFault();
      if (fault.isPresent()) {
        return CompletableFuture.completedStage(
            Optional.of(new Failure(ErrorCode.INVALID_REQUEST, fault.get())));
      }
    }
    if (isAllPlaintext(started)
        || names.stream().noneMatch(name -> name.contains("ssl.") || name.contains("sasl."))) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return CompletableFuture.supplyAsync(
            () -> refusal(before, wanted, names), Thread::startVirtualThread)
        .handleAsync(
            outcome(
                (refusal, defect) -> defect == null ? refusal : Optional.of(Failure.of(defect))),
            asker);
  }

  private static boolean isAllPlaintext(BrokerConfig config) {
    return Stream.concat(
            config.listeners().bound().stream(), config.listeners().controllers().stream())
        .allMatch(listener -> listener.protocol() == Listener.SecurityProtocol.PLAINTEXT);
  }

  private Optional<Failure> refusal(
      BrokerConfig before, Map<String, String> wanted, Set<String> names) {
    try {
      ConfigRules.checkBroker(before.layers().dynamicBroker(), wanted, false, before);
      SecurityChange change =
          new SecurityChange(
              before, before.withDynamic(wanted, before.layers().dynamicDefault()), image);
      change.checkTls(names);
      change.checkSasl(names);
      return Optional.empty();
    } catch (InvalidTlsException | InvalidLoginException | InvalidConfigException e) {
      return Optional.of(new Failure(ErrorCode.INVALID_REQUEST, e.getMessage()));
    }
  }

  private static @Nullable String apply(Edit edit, @Nullable String old) {
    if (edit.operation() != APPEND && edit.operation() != SUBTRACT) {
      return edit.operation() == SET ? edit.value() : null;
    }
    ConfigKey key = ConfigTable.BROKER.find(edit.name());
    Set<String> items = items(old != null || key == null ? old : key.defaultValue());
    if (edit.operation() == APPEND) {
      items.addAll(items(edit.value()));
    } else {
      items.removeAll(items(edit.value()));
    }
    return String.join(",", items);
  }

  private static Set<String> items(@Nullable String list) {
    return new LinkedHashSet<>(
        list == null || list.isBlank() ? List.of() : List.of(list.strip().split("\\s*,\\s*")));
  }
}
