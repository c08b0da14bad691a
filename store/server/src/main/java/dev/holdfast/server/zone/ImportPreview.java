package dev.holdfast.server.zone;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.effect.AppliedCommand;
import dev.holdfast.server.translation.refusal.Redaction;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.PreviewedImport;
import dev.holdfast.v1.ResponseHeader;
import java.util.Collection;
import java.util.List;

/// Runs the commands of an import on a copy of the state, so that a dry run meets the same guards
/// and freezes as the import itself. A reader gets the result of a client with every role.
public final class ImportPreview {

  private final State real;
  private final ResponseHeader header;
  private final String caller = CallerInterceptor.name();
  private State copy;

  /// @param state with its clock at the present time
  public ImportPreview(State state, ResponseHeader header) {
    this.real = state;
    this.header = header;
    this.copy = state.withoutAccess();
  }

  /// Throws the failure that the import would have.
  public void check(PreviewedImport previewed, Collection<Command.Desired> names) {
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
    apply(new Command.OpenPlan());
    long generation = copy.lastGeneration();
    apply(new Command.StageRecordSets(generation, 0, endpoints));
    apply(ZoneImports.seal(generation, ZoneImports.contents(endpoints)));
    apply(ZoneImports.command(previewed.getRequest(), generation));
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
