package io.barnabas.cli.provision;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import io.barnabas.protocol.login.ScramMechanism;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares users with their declarations. Reads the cluster's users once. */
final class DeclaredUsers {
  private static final String USER = "User:";
  private static final String GROUP = "Group:";

  /**
   * A rollback of the chart knows only its own values, so the cluster remembers which users were
   * declared. The mark is an ACL for a type of principal under which nobody logs in.
   */
  private static final String MARKED = "Declared:";

  private static final List<Declaration.Acl> MARK =
      List.of(
          new Declaration.Acl(
              "TransactionalId", "barnabas-provision", false, false, null, List.of("Describe")));

  private final ScramAdmin scram;
  private final DeclaredAcls acls;
  private final Path secrets;
  private @Nullable Map<String, List<String>> credentials;

  /**
   * @param secrets the folder of the files that have passwords
   */
  DeclaredUsers(Cluster cluster, Path secrets) {
    scram = new ScramAdmin(cluster);
    acls = new DeclaredAcls(cluster);
    this.secrets = secrets;
  }

  private Map<String, List<String>> credentials() {
    if (credentials == null) {
      credentials = scram.users();
    }
    return credentials;
  }

  private List<ScramMechanism> mechanismsOf(String name) {
    List<String> present = credentials().getOrDefault(name, List.of());
    return Stream.of(ScramMechanism.values())
        .filter(it -> present.stream().anyMatch(text -> text.startsWith(it.saslName())))
        .toList();
  }

  private static String principalOf(String name) {
    return name.startsWith(GROUP) ? name : USER + name;
  }

  /**
   * @param isOfChart whether the lack of the key acls means none, as in the chart's values
   */
  List<Change> changesOf(String name, Declaration.User user, boolean isOfChart) {
    if (name.equals(SecurityFiles.NODE_USER) || name.startsWith(USER)) {
      throw new ClientException(
          name.startsWith(USER) ? "leave out " + USER : "that is the nodes' own user");
    }
    if (user.deleted()) {
      return deletionOf(name);
    }
    List<Change> changes =
        new ArrayList<>(
            user.acls() == null && !isOfChart
                ? List.of()
                : acls.changesOf(
                    principalOf(name), Objects.requireNonNullElse(user.acls(), List.of())));
    passwordOf(user).ifPresent(it -> changes.add(passwordChange(name, it)));
    return changes;
  }

  /** No request shows a password. Setting the same one again changes nothing. */
  private Change passwordChange(String name, String password) {
    Set<ScramMechanism> mechanisms = new TreeSet<>(mechanismsOf(name));
    String text =
        mechanisms.isEmpty()
            ? "+ a password"
            : "= the password is set again, since it can't be compared";
    mechanisms.add(ScramMechanism.SCRAM_SHA_512);
    return new Change(
        text,
        () ->
            mechanisms.forEach(it -> scram.put(name, it, password, ScramMechanism.MIN_ITERATIONS)));
  }

  private Optional<String> passwordOf(Declaration.User user) {
    String password;
    if (user.passwordVariable() != null) {
      password = System.getenv().getOrDefault(user.passwordVariable(), "");
    } else if (user.secret() != null) {
      try {
        password = UserText.read(secrets.resolve(user.secret()));
      } catch (UserTextException e) {
        throw new ClientException(e.getMessage() + ". --secrets names the folder of passwords", e);
      }
    } else {
      return Optional.empty();
    }
    // A file usually ends with a line break, and so does a Secret that was made from one.
    String line = password.replaceFirst("[\r\n]+\\z", "");
    if (line.isEmpty()) {
      throw new ClientException(
          "the password is empty: see "
              + Objects.requireNonNullElse(user.passwordVariable(), user.secret()));
    }
    return Optional.of(line);
  }

  List<Change> deletionOf(String name) {
    List<Change> changes = new ArrayList<>();
    mechanismsOf(name)
        .forEach(
            it ->
                changes.add(
                    new Change(
                        "- the %s password".formatted(it.saslName()),
                        () -> scram.delete(name, it))));
    changes.addAll(acls.changesOf(principalOf(name), List.of()));
    return changes;
  }

  /** The users that the chart has declared. */
  Set<String> marked() {
    return acls.principals().stream()
        .filter(it -> it.startsWith(MARKED))
        .map(it -> it.substring(MARKED.length()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  List<Change> mark(String name, boolean isMarked) {
    return acls.changesOf(MARKED + name, isMarked && acls.areStored() ? MARK : List.of()).stream()
        .map(
            it ->
                new Change(
                    isMarked ? "= the chart manages it" : "= the chart no longer manages it",
                    it.apply()))
        .toList();
  }

  /** Without passwords, which no request shows. */
  SequencedMap<String, Declaration.User> export() {
    Set<String> names = new TreeSet<>(credentials().keySet());
    acls.principals().stream()
        .filter(it -> it.startsWith(USER) || it.startsWith(GROUP))
        .forEach(it -> names.add(it.replaceFirst("^" + USER, "")));
    SequencedMap<String, Declaration.User> all = new TreeMap<>();
    names.forEach(
        it -> all.put(it, new Declaration.User(null, null, false, acls.export(principalOf(it)))));
    return all;
  }

  /** The principals whose ACLs an export lacks. */
  List<String> unexported() {
    return acls.principals().stream()
        .filter(it -> Stream.of(USER, GROUP, MARKED).noneMatch(it::startsWith))
        .toList();
  }
}
