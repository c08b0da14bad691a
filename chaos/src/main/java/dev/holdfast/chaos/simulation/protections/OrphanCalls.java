package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.agents.planner.OrphanReport;
import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.actor.StoreCalls;
import dev.holdfast.drift.Orphans;
import dev.holdfast.protocol.reports.LiveNames;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.Optional;

/// The calls with which a planner finds and reports its orphans.
record OrphanCalls(String caller, StoreCalls calls) implements OrphanReport.Store {

  /// Small, so that a scan needs several pages.
  private static final int PAGE_SIZE = 3;

  @Override
  public Page plannedNames(DomainName zone, Optional<DomainName> after) {
    LiveNames page = LiveNames.read(calls.read(), zone, after, PAGE_SIZE, _ -> true);
    return new Page(page.planned(), page.hasOrphans(), page.last());
  }

  @Override
  public Optional<OrphanReport.Store.Reply> report(String planner, Orphans.Report orphans) {
    Command command = new Command.ReportOrphans(new Reporter(planner, caller).key(), orphans);
    return calls.call(command, "").outcome() instanceof Outcome.OrphansReported it
        ? Optional.of(
            new OrphanReport.Store.Reply(
                it.retired(),
                it.settled(),
                it.nextDue().map(at -> Duration.between(calls.now(), at))))
        : Optional.empty();
  }
}
