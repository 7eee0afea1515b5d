package io.barnabas.zookeeper.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.quota.QuotaEntity;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.config.quota.Quotas;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.metadata.UserScramCredentialRecord;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns quotas and SCRAM credentials into the configs of users, clients and addresses, and back.
 * Paths are below {@code /config}.
 */
final class ClientConfigs {
  private static final Pattern ENTITY =
      Pattern.compile("(?:users/([^/]+)/?)?(?:(?<![^/])clients/([^/]+))?|ips/([^/]+)");
  private static final Pattern CREDENTIAL =
      Pattern.compile("salt=([^,]*),stored_key=([^,]*),server_key=([^,]*),iterations=(\\d+)");

  private ClientConfigs() {}

  /** Whose configs a znode has; empty where it is about something else. */
  static Optional<QuotaEntity> entityAt(String path) {
    Matcher parts = ENTITY.matcher(path);
    return parts.matches()
        ? Optional.of(
            new QuotaEntity(name(parts.group(1)), name(parts.group(2)), name(parts.group(3))))
        : Optional.empty();
  }

  private static @Nullable String name(@Nullable String part) {
    return part == null ? null : EntityName.decode(part);
  }

  private static String pathOf(QuotaEntity entity) {
    return (part("users", entity.user())
            + part("clients", entity.clientId())
            + part("ips", entity.address()))
        .substring(1);
  }

  private static String part(String folder, @Nullable String name) {
    return name == null ? "" : "/" + folder + "/" + EntityName.encode(name);
  }

  static void read(QuotaEntity entity, Json values, Consumer<Message> sink) {
    String user = entity.user();
    for (String name : values.names()) {
      Optional<ScramMechanism> mechanism = ScramMechanism.forName(name);
      if (QuotaKey.forName(name) != null) {
        sink.accept(Quotas.record(entity, name).value(values.value(name, Double::valueOf)));
      } else if (mechanism.isPresent() && user != null && entity.clientId() == null) {
        sink.accept(
            values
                .value(name, ClientConfigs::credential)
                .name(user)
                .mechanism(mechanism.get().id()));
      }
    }
  }

  private static UserScramCredentialRecord credential(String text) {
    Matcher parts = CREDENTIAL.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("no credential");
    }
    return new UserScramCredentialRecord()
        .salt(bytes(parts.group(1)))
        .storedKey(bytes(parts.group(2)))
        .serverKey(bytes(parts.group(3)))
        .iterations(Integer.parseInt(parts.group(4)));
  }

  /** The configs of each znode. Kafka reads a rate as a whole number, so that has no fraction. */
  static Map<String, Map<String, String>> byPath(ClusterImage image) {
    Map<String, Map<String, String>> all = new HashMap<>();
    Function<QuotaEntity, Map<String, String>> of =
        entity -> all.computeIfAbsent(pathOf(entity), _ -> new TreeMap<>());
    image
        .quotas()
        .byEntity()
        .forEach(
            (entity, values) ->
                values.forEach((name, value) -> of.apply(entity).put(name, text(value))));
    image
        .users()
        .byName()
        .forEach(
            (user, credentials) ->
                credentials.forEach(
                    (id, credential) ->
                        of.apply(new QuotaEntity(user, null, null))
                            .put(
                                ScramMechanism.forId(id).orElseThrow().saslName(),
                                text(credential))));
    return all;
  }

  private static String text(double value) {
    return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
  }

  private static String text(UserScramCredentialRecord it) {
    return "salt=%s,stored_key=%s,server_key=%s,iterations=%s"
        .formatted(
            base64(it.salt()), base64(it.storedKey()), base64(it.serverKey()), it.iterations());
  }

  private static String base64(ByteBuffer bytes) {
    return UTF_8.decode(Base64.getEncoder().encode(bytes.duplicate())).toString();
  }

  private static ByteBuffer bytes(String base64) {
    return ByteBuffer.wrap(Base64.getDecoder().decode(base64));
  }
}
