package dev.holdfast.server.control;

import dev.holdfast.contract.Limits;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.textfile.NearestKey;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.Times;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.GrantOverrideResponse;
import dev.holdfast.v1.GrantedOverride;
import dev.holdfast.v1.ListOverridesRequest;
import dev.holdfast.v1.ListOverridesResponse;
import dev.holdfast.v1.NeededOverride;
import dev.holdfast.v1.OverrideServiceGrpc;
import dev.holdfast.v1.RevokeOverrideRequest;
import dev.holdfast.v1.RevokeOverrideResponse;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;

/// Grants, lists and revokes overrides of guards.
public final class OverrideService extends OverrideServiceGrpc.OverrideServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          OverrideServiceGrpc.getGrantOverrideMethod(),
          OverrideServiceGrpc.getRevokeOverrideMethod());

  private static final int MAX_WARNINGS = 10;

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;

  public OverrideService(Changes changes, Reads reads, ResponseHeaders headers) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
  }

  @Override
  public void grantOverride(
      GrantOverrideRequest request, StreamObserver<GrantOverrideResponse> observer) {
    Command.GrantOverride command = command(request);
    var granted = changes.make(request, command, Outcome.OverrideGranted.class);
    long id = granted.outcome().override();
    observer.onNext(
        GrantOverrideResponse.newBuilder()
            .setHeader(granted.withWarnings(warnings(command, granted.after())).header())
            .setOverride(
                Optional.ofNullable(granted.after().overrides().get(id))
                    .map(override -> message(override, granted.after()))
                    .orElseGet(() -> GrantedOverride.newBuilder().setId(id).build()))
            .build());
    observer.onCompleted();
  }

  /// A wrong permission to fail closed would otherwise show only in an outage, or when a plan is
  /// refused.
  private static List<String> warnings(Command.GrantOverride command, State state) {
    if (command.rules().contains(Guards.FAIL_CLOSED)) {
      return command.endpoints().stream()
          .filter(owner -> !coversFailClosedName(owner, state))
          .limit(MAX_WARNINGS)
          .map(
              "No live name at or below %s in the same zone has the failure policy fail-closed, so the override has no effect there yet."
                  ::formatted)
          .toList();
    }
    return command.forEnactors() && command.plan() == 0 && command.rules().contains(NeverEmpty.RULE)
        ? command.endpoints().stream()
            .filter(owner ->
                state.has(Feature.WORKING_ANSWERS)
                    && state.zones().at(owner).definition().failsClosed())
            .limit(1)
            .map(
                "%s has the failure policy fail-closed, so no plan can use this override while the name has a healthy backend. For a lasting permission to fail closed, grant --rule fail-closed. To delete the name, run 'holdfast override grant --plan PLAN --reason TEXT'."
                    ::formatted)
            .toList()
        : List.of();
  }

  private static boolean coversFailClosedName(DomainName top, State state) {
    return state.zones().enclosing(top).stream()
        .flatMap(zone -> zone.endpoints().tailMap(top, true).entrySet().stream())
        .takeWhile(it -> it.getKey().isWithin(top))
        .anyMatch(it -> it.getValue().live().definition().failsClosed());
  }

  @Override
  public void listOverrides(
      ListOverridesRequest request, StreamObserver<ListOverridesResponse> observer) {
    Pagination page = Pagination.of(request);
    Optional<Long> after = page.afterAs(Long::valueOf);
    ReadState moment = reads.at(request.getRead());
    var overrides = moment.state().overrides();
    var older = after.isPresent() ? overrides.headMap(after.get(), false) : overrides;
    var filled =
        page.fill(
            older.descendingMap().values().iterator(),
            override -> Long.toString(override.id()),
            override -> listed(override, moment.state()));
    observer.onNext(
        ListOverridesResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllOverrides(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  /// A used-up override is not listed, unless a plan may rely on it. It stays in the state until it
  /// expires, so that a refusal can say that it is used up.
  private static Optional<GrantedOverride> listed(GuardOverride override, State state) {
    return Optional.of(message(override, state))
        .filter(message ->
            message.getUsesLeft() > 0
                || message.getUsedByPlansCount() > 0
                || override.isForOnePlan());
  }

  @Override
  public void revokeOverride(
      RevokeOverrideRequest request, StreamObserver<RevokeOverrideResponse> observer) {
    changes.acknowledge(
        request, command(request), observer, RevokeOverrideResponse.getDefaultInstance());
  }

  private static Command.GrantOverride command(GrantOverrideRequest request) {
    if (request.getHeader().getReason().isBlank()) {
      throw Field.of("header.reason").invalid("is missing; an override says why it is granted");
    }
    if (request.hasExpiresIn() == request.getWithoutEnd()) {
      throw Field.of("expires_in")
          .invalid(
              request.getWithoutEnd()
                  ? "cannot be given together with without_end; give one of them"
                  : "is missing; every override must expire, except with without_end for DHCP leases or fail-closed");
    }
    boolean failsClosed = request.getRulesList().contains(Guards.FAIL_CLOSED);
    if (failsClosed && request.getRulesCount() > 1) {
      throw Field.of("rules")
          .invalid("has fail-closed beside another rule; grant it in an override of its own");
    }
    if (failsClosed && request.getUses() != 0) {
      throw Field.of("uses")
          .invalid("does not apply to fail-closed, which is never used up; leave it out");
    }
    if (request.getWithoutEnd()
        && !failsClosed
        && !request.getRulesList().equals(List.of(NeverEmpty.RULE))) {
      throw Field.of("without_end")
          .invalid(
              "is allowed only for the rule never-empty, so that DHCP leases can end, and for fail-closed. For leases, never-empty alone also lifts max-removal, velocity and max-endpoints-changed");
    }
    int uses = Field.of("uses").number(request.getUses(), 0, Limits.OVERRIDE_USES);
    long plan = Field.of("plan").number(request.getPlan(), 0, Long.MAX_VALUE);
    if (plan != 0 && (failsClosed || request.getWithoutEnd() || uses > 1)) {
      throw Field.of("plan")
          .invalid(
              "makes an override that expires and has one use; leave out fail-closed, without_end and uses");
    }
    // Planners may put each name into a plan of its own.
    int usual = request.getForEnactors() && plan == 0 ? request.getEndpointsCount() : 1;
    return new Command.GrantOverride(
        rules(Field.of("rules"), request.getRulesList()),
        Names.readDistinct(Field.of("endpoints"), request.getEndpointsList(), 1),
        request.getWithoutEnd()
            ? dev.holdfast.protocol.state.Limits.WITHOUT_END
            : Times.duration(
                Field.of("expires_in"),
                request.getExpiresIn(),
                Limits.OVERRIDE_LIFE_MIN,
                Limits.OVERRIDE_LIFE_MAX),
        uses == 0 ? usual : uses,
        request.getForEnactors() || plan != 0,
        plan);
  }

  /// The grant for the field `assumed_override` of a preview.
  static Command.GrantOverride forOneChange(NeededOverride needed) {
    return new Command.GrantOverride(
        rules(Field.of("assumed_override.rules"), needed.getRulesList()),
        Names.readDistinct(Field.of("assumed_override.endpoints"), needed.getEndpointsList(), 1),
        Limits.OVERRIDE_LIFE_MAX,
        1,
        false,
        0);
  }

  private static List<String> rules(Field field, List<String> rules) {
    field.count(rules.size(), 1, Limits.RULES_PER_OVERRIDE, "rules");
    for (int i = 0; i < rules.size(); i++) {
      if (!Guards.LIFTABLE.contains(rules.get(i))) {
        throw field.at(i).invalid(unknown(rules.get(i)));
      }
    }
    return List.copyOf(rules);
  }

  /// The message for a rule that cannot be overridden, such as the fence.
  private static String unknown(String rule) {
    return "'%s' is not a rule that can be overridden%s; those are %s"
        .formatted(
            Excerpt.of(rule),
            NearestKey.of(Excerpt.of(rule), Guards.LIFTABLE)
                .map(", perhaps '%s' is meant"::formatted)
                .orElse(""),
            String.join(", ", Guards.LIFTABLE));
  }

  private static Command.RevokeOverride command(RevokeOverrideRequest request) {
    return new Command.RevokeOverride(Field.of("id").number(request.getId(), 1, Long.MAX_VALUE));
  }

  private static GrantedOverride message(GuardOverride override, State state) {
    return GrantedOverride.newBuilder()
        .setId(override.id())
        .addAllRules(override.rules())
        .addAllEndpoints(override.endpoints().stream().map(DomainName::toString).toList())
        .setExpiresAt(TimeMessages.message(override.expiresAt()))
        .setUsesLeft(override.usesLeft())
        .setForEnactors(override.forEnactors())
        .setPlan(override.onlyForPlan())
        .addAllUsedByPlans(
            override.plans().stream()
                .filter(plan -> state.plans().find(plan).orElse(null) instanceof Plan.Sealed)
                .toList())
        .setGrantedBy(override.granted().author())
        .setReason(override.granted().reason())
        .setGrantedAt(TimeMessages.message(override.granted().at()))
        .build();
  }
}
