package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.LiveNames;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The pages from which a planner learns which names have left its files while it was stopped.
class LiveNamesTest {
  private static final DomainName ZONE = DomainName.of("example.");
  private static final DomainName PLANNED = DomainName.of("a.example.");
  private static final DomainName SUBMITTED = DomainName.of("b.example.");
  private static final DomainName PUT = DomainName.of("c.example.");

  private final StoreFixture store = StoreFixture.withZone();

  LiveNamesTest() {
    store.apply(
        store.enact(
            store.plan(PlanOrigin.Source.FILES, List.of(new Command.Desired(PLANNED, only(a(1))))),
            Command.Mode.ATOMIC));
    store.apply(store.enact(store.plan("b.example.", only(a(1))), Command.Mode.ATOMIC));
    store.apply(store.put("c.example.", a(1)));
  }

  @Test
  void groupsNamesByTheirWriterAndLeavesOutTheApex() {
    assertThat(read(ZONE, Optional.empty(), 9))
        .isEqualTo(
            new LiveNames(
                List.of(PLANNED),
                List.of(SUBMITTED),
                List.of(PUT),
                List.of(),
                false,
                Optional.empty()));
  }

  @Test
  void continuesAfterTheLastNameOfAPage() {
    assertThat(read(ZONE, Optional.of(PLANNED), 1))
        .isEqualTo(
            new LiveNames(
                List.of(),
                List.of(SUBMITTED),
                List.of(),
                List.of(),
                false,
                Optional.of(SUBMITTED)));
  }

  @Test
  void readsAPartOfAZone() {
    assertThat(read(SUBMITTED, Optional.empty(), 9))
        .isEqualTo(
            new LiveNames(
                List.of(), List.of(SUBMITTED), List.of(), List.of(), false, Optional.empty()));
  }

  @Test
  void countsAReportedOrphanAsPlanned() {
    store.apply(
        new Command.ReportPlanner(
            "one",
            new PlannerStatus.Summary("", 0, 0),
            false,
            List.of(new Command.ReportedZone(ZONE, "")),
            List.of(),
            List.of(),
            List.of()));
    store.apply(new Command.ReportOrphans("one", Orphans.Report.of(ZONE, List.of(PUT), false)));

    assertThat(read(ZONE, Optional.empty(), 9))
        .isEqualTo(
            new LiveNames(
                List.of(PLANNED, PUT),
                List.of(SUBMITTED),
                List.of(),
                List.of(),
                true,
                Optional.empty()));
  }

  private LiveNames read(DomainName top, Optional<DomainName> after, int size) {
    return LiveNames.read(store.state(), top, after, size, _ -> true);
  }
}
