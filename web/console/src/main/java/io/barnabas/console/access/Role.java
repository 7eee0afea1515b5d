package io.barnabas.console.access;

import static io.barnabas.config.acl.Operation.ALL;
import static io.barnabas.config.acl.Operation.CREATE;
import static io.barnabas.config.acl.Operation.DESCRIBE;
import static io.barnabas.config.acl.Operation.DESCRIBE_CONFIGS;
import static io.barnabas.config.acl.Operation.DESCRIBE_TOKENS;
import static io.barnabas.config.acl.Operation.READ;
import static io.barnabas.config.acl.Operation.WRITE;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TOPIC;
import static io.barnabas.config.acl.ResourceType.TRANSACTIONAL_ID;
import static io.barnabas.config.acl.ResourceType.USER;
import static io.barnabas.console.access.Rule.denying;
import static io.barnabas.console.access.Rule.onAll;

import io.barnabas.protocol.SchemasTopic;
import java.util.Locale;
import java.util.Set;

/** Names a set of rules that users can be given. */
enum Role {
  ADMINISTRATOR,
  DEVELOPER,
  GUEST;

  /** Its rules until somebody edits them. */
  Set<Rule> firstRules() {
    return switch (this) {
      case ADMINISTRATOR ->
          Set.of(
              onAll(ALL, CLUSTER),
              onAll(ALL, TOPIC),
              onAll(ALL, GROUP),
              onAll(ALL, TRANSACTIONAL_ID));
      case DEVELOPER ->
          Set.of(
              onAll(DESCRIBE, CLUSTER),
              onAll(READ, TOPIC),
              onAll(WRITE, TOPIC),
              onAll(CREATE, TOPIC),
              onAll(DESCRIBE_CONFIGS, TOPIC),
              onAll(READ, GROUP),
              onAll(WRITE, TRANSACTIONAL_ID),
              // Whoever writes to it gets around the schema registry's permissions.
              denying(CREATE, TOPIC, SchemasTopic.NAME),
              denying(WRITE, TOPIC, SchemasTopic.NAME));
      case GUEST ->
          Set.of(
              onAll(DESCRIBE, CLUSTER),
              onAll(DESCRIBE, TOPIC),
              onAll(DESCRIBE_CONFIGS, TOPIC),
              onAll(DESCRIBE, GROUP));
    };
  }

  /** Whose ACLs its rules are kept as. Nobody logs in under this name. */
  String principal() {
    return "Role:" + name().toLowerCase(Locale.ROOT);
  }

  /** Marks who has the role. It allows nothing, for a role has no tokens. */
  Rule badge() {
    return new Rule(DESCRIBE_TOKENS, USER, principal(), false, false);
  }
}
