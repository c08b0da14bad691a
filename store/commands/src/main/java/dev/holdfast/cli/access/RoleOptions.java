package dev.holdfast.cli.access;

import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import java.util.Locale;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// A principal, a role, and where it counts.
final class RoleOptions {

  /// The roles, as people write them.
  enum Role {
    reader,
    writer,
    planner,
    enactor,
    operator,
    admin,
    backup
  }

  @Parameters(
      index = "0",
      paramLabel = "PRINCIPAL",
      description =
          "The principal: the name in a client certificate, or the name a token was created for.")
  private String principal;

  @Parameters(
      index = "1",
      paramLabel = "ROLE",
      description = "The role: one of ${COMPLETION-CANDIDATES}.")
  private Role role;

  @ArgGroup(multiplicity = "1")
  private Scope selected;

  /// One of these.
  static final class Scope {

    @Option(names = "--store", description = "The role applies to the whole store.")
    private boolean store;

    @Option(
        names = "--zone",
        paramLabel = "ZONE",
        description = "The role applies to this zone, but not to other zones below it.")
    private String zone;

    @Option(
        names = "--suffix",
        paramLabel = "NAME",
        description =
            "The role applies to this name and all names below it, including the zones there.")
    private String suffix;
  }

  String principal() {
    return principal;
  }

  AccessRole role() {
    return AccessRole.valueOf("ACCESS_ROLE_" + role.name().toUpperCase(Locale.ROOT));
  }

  AccessScope scope() {
    AccessScope.Builder scope = AccessScope.newBuilder();
    if (selected.zone != null) {
      return scope.setZone(selected.zone).build();
    }
    if (selected.suffix != null) {
      return scope.setSuffix(selected.suffix).build();
    }
    return scope.setStore(selected.store).build();
  }

  /// `planner over suffix eu.example.`
  String text() {
    return "%s over %s".formatted(role, RoleText.scope(scope()));
  }
}
