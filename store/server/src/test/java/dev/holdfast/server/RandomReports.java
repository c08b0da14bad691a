package dev.holdfast.server;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Random health reports of three planners, of which two gain and lose their role.
public final class RandomReports {

  /// Enables access control, under which only the caller `ada` is sure to be a planner.
  public static final List<Request> START =
      Stream.<Command>of(
              new Command.GrantRole(grant("root", Role.ADMIN)),
              new Command.GrantRole(grant("ada", Role.PLANNER)),
              new Command.GrantRole(grant("bob", Role.PLANNER)),
              new Command.GrantRole(grant("cyd", Role.PLANNER)),
              new Command.EnableAccess())
          .map(it -> Request.of("root", it))
          .toList();

  private static final List<String> CALLERS = List.of("ada", "bob", "cyd");

  private RandomReports() {}

  public static Request next(Random random) {
    if (random.nextInt(5) == 0) {
      Grant grant = grant(random.nextBoolean() ? "bob" : "cyd", Role.PLANNER);
      return Request.of(
          "root",
          random.nextBoolean() ? new Command.GrantRole(grant) : new Command.RevokeRole(grant));
    }
    String caller = CALLERS.get(random.nextInt(CALLERS.size()));
    List<Backend> backends =
        Stream.of("api", "mail", "web")
            .filter(_ -> random.nextInt(4) > 0)
            .map(check -> new Backend(check, random.nextBoolean() ? "" : "timeout", List.of()))
            .toList();
    return Request.of(caller, new Command.ReportBackends("one (" + caller + ")", backends));
  }

  private static Grant grant(String caller, Role role) {
    return new Grant(new Principal(caller), role, Scope.STORE);
  }
}
