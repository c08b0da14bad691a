package dev.holdfast.server.zone;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.dns.review.Check;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.change.Reviews;
import dev.holdfast.server.change.Warnings;
import dev.holdfast.server.effect.AppliedCommand;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.translation.refusal.Redaction;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.PreviewedImport;
import dev.holdfast.v1.ResponseHeader;
import io.grpc.StatusRuntimeException;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/// Runs the commands of an import on a copy of the state, so that a dry run meets the same guards
/// and freezes as the import itself. A reader gets the result of a client with every role.
public final class ImportPreview {

  private final State real;
  private final ResponseHeader header;
  private final Reviews reviews;
  private final String caller = CallerInterceptor.name();
  private final Predicate<DomainName> isReadable;
  private State copy;

  /// @param state with its clock at the present time
  public ImportPreview(State state, ResponseHeader header, Reviews reviews) {
    this.real = state;
    this.header = header;
    this.reviews = reviews;
    this.isReadable = Lookups.readable(state);
    this.copy = state.withoutAccess();
  }

  /// Returns the warnings that the import would have, or throws its failure.
  public Warnings check(PreviewedImport previewed, Collection<Command.Desired> names) {
    DomainName zone = ZoneImports.zone(previewed.getRequest());
    Permissions.judge(real, caller, Role.READER, Area.zone(zone))
        .ifPresent(refusal -> {
          throw Refusals.denied(refusal);
        });
    if (previewed.getUnfreezes()) {
      apply(new Command.Unfreeze(new Command.Held.WholeZone(zone)));
    }
    List<Command.Desired> endpoints =
        names.stream().map(it -> new Command.Desired(it.owner(), it.contents())).toList();
    ImportZoneRequest request = previewed.getRequest();
    PlanContents contents = ZoneImports.contents(endpoints);
    Command.ImportZone command = tryImport(request, endpoints, contents);
    Warnings warnings = ofContents(request, contents);
    addOfResult(command, warnings);
    if (request.getHeader().getFailOnWarnings()) {
      warnings.refuse();
    }
    return warnings;
  }

  /// Refuses an import that has warnings. Any other refusal is left to the import itself.
  void refuseWarnings(ImportZoneRequest request, PlanContents contents) {
    Warnings warnings = ofContents(request, contents);
    warnings.refuse();
    List<Command.Desired> endpoints =
        contents.endpoints().entrySet().stream()
            .map(it -> new Command.Desired(it.getKey(), it.getValue()))
            .toList();
    try {
      addOfResult(tryImport(request, endpoints, contents), warnings);
    } catch (StatusRuntimeException refused) {
      return;
    }
    warnings.refuse();
  }

  /// The warnings that need no trial. It may be called on any thread.
  Warnings ofContents(ImportZoneRequest request, PlanContents contents) {
    Command.ImportZone command = ZoneImports.command(request, 1);
    Warnings warnings =
        reviews.ofImport(real, command, request.getSoa(), contents.endpoints(), isReadable);
    if (ImportedSignatures.areKept(command.zone(), contents, real.zones())) {
      ZoneFile zone = ImportedSignatures.file(command, contents);
      warnings.add(Check.EXPIRING_SIGNATURES, ImportedSignatures.warnings(zone, real.clock()));
    }
    return warnings;
  }

  private void addOfResult(Command.ImportZone command, Warnings warnings) {
    reviews.addOfSettings(command, copy, warnings);
    warnings.add(
        Check.MISSING_DELEGATION,
        MissingDelegations.around(command.zone(), copy.zones(), isReadable));
  }

  private Command.ImportZone tryImport(
      ImportZoneRequest request, List<Command.Desired> endpoints, PlanContents contents) {
    apply(new Command.OpenPlan());
    long generation = copy.lastGeneration();
    apply(new Command.StageRecordSets(generation, 0, endpoints));
    apply(ZoneImports.seal(generation, contents));
    Command.ImportZone command = ZoneImports.command(request, generation);
    apply(command);
    return command;
  }

  private void apply(Command asked) {
    Command command = Formats.fitted(asked, copy.rules().format());
    AppliedCommand act = AppliedCommand.tried(copy, caller, command, real.clock());
    if (Redaction.of(act.outcome(), real, caller) instanceof Outcome.Refused refused) {
      throw Refusals.failure(refused, command, copy.with(real.access()), header).toException();
    }
    copy = act.after();
  }
}
