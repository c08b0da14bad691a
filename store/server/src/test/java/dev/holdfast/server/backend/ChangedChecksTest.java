package dev.holdfast.server.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.RandomReports;
import dev.holdfast.v1.AgreedBackend;
import dev.holdfast.v1.AgreedHealth;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangedChecksTest {

  private static final String ONE = "one (ada)";
  private static final String TWO = "two (bob)";

  private ChangedChecks changes = new ChangedChecks();
  private State state = State.EMPTY;
  private Instant now = Instant.parse("2026-01-02T03:04:05Z");
  private String position = "";

  @Test
  void returnsOnlyTheChangedChecksOfThePlannersOwnReport() {
    report(ONE, "timeout", List.of("api", "old", "web"));
    assertThat(read().getBackendsCount()).isEqualTo(3);

    report(TWO, "", List.of("web", "foreign"));
    apply(new Command.ReportBackends(ONE, List.of(), false, true, List.of("old")));

    AgreedHealth changed = read();
    assertThat(changed.getBackendsList())
        .extracting(AgreedBackend::getCheck, AgreedBackend::getDown, AgreedBackend::getReportedDown)
        .containsExactly(tuple("web", false, true));
    assertThat(changed.getRemovedList()).containsExactly("old");
    assertThat(read().getBackendsList()).isEmpty();
  }

  @Test
  void returnsABackendThatAPartRepeats() {
    report(ONE, "", List.of("web"));
    read();

    report(ONE, "", List.of("web"));

    assertThat(read().getBackendsCount()).isOne();
  }

  @Test
  void dividesManyChangesAmongResponses() {
    read();
    IntStream.range(0, 5).forEach(part -> report(ONE, "", longChecks(part)));

    assertThat(readToTheEnd()).hasSize(1_000);
  }

  @Test
  void aNodeThatHasRestartedListsTheWholeReportWithNewChangesFirst() {
    report(ONE, "", List.of("zzz"));
    read();
    IntStream.range(0, 5).forEach(part -> report(ONE, "", longChecks(part)));
    changes = new ChangedChecks();

    AgreedHealth first = read();
    report(ONE, "timeout", List.of("zzz"));
    AgreedHealth second = read();

    assertThat(first.getFromStart()).isTrue();
    assertThat(second.getFromStart()).isFalse();
    assertThat(second.getBackends(0).getCheck()).isEqualTo("zzz");
    Set<String> all = readToTheEnd();
    first.getBackendsList().forEach(it -> all.add(it.getCheck()));
    second.getBackendsList().forEach(it -> all.add(it.getCheck()));
    assertThat(all).hasSize(1_001);
  }

  @Test
  void asksForAWriteWhenAReportHasExpiredAndThenReturnsItsChecks() {
    report(TWO, "", List.of("web"));
    now = now.plusSeconds(30);
    report(ONE, "timeout", List.of("web"));
    assertThat(read().getBackends(0).getDown()).isFalse();

    now = now.plus(PlannerReport.VALID_FOR).minusSeconds(30);
    assertThat(read().getExpiredReports()).isTrue();
    report(ONE, "", List.of());

    AgreedHealth changed = read();
    assertThat(changed.getExpiredReports()).isFalse();
    assertThat(changed.getBackends(0).getDown()).isTrue();
  }

  @Test
  void listsTheWholeReportWhenAnotherPlannerLosesItsRole() {
    Grant ofBob = new Grant(new Principal("bob"), Role.PLANNER, Scope.STORE);
    apply(new Command.GrantRole(new Grant(new Principal("ada"), Role.ADMIN, Scope.STORE)));
    apply(new Command.GrantRole(ofBob));
    apply(new Command.EnableAccess());
    report(ONE, "timeout", List.of("web"));
    report(TWO, "", List.of("web"));
    assertThat(read().getBackends(0).getDown()).isFalse();

    apply(new Command.RevokeRole(ofBob));

    assertThat(read().getBackends(0).getDown()).isTrue();
  }

  @Test
  void marksAResultThatHasNotCounted() {
    report(TWO, "timeout", List.of("web"));
    reportFirstSuccess(ONE);
    assertThat(read().getBackends(0).getNotCounted()).isTrue();

    report(ONE, "", List.of("web"));
    assertThat(read().getBackends(0).getNotCounted()).isFalse();
  }

  @Test
  void aResultThatHasNotCountedDoesNotReachPlannersThatSelectByThemselves() {
    report(ONE, "timeout", List.of("web"));
    reportFirstSuccess(TWO);
    assertThat(read().getBackends(0).getDown()).isTrue();
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void theChangesAddUpToTheWholeReport(int seed) {
    Random random = new Random(seed);
    if (seed % 2 == 1) {
      // Without stored ballots, a change of roles changes health states but no report.
      state = State.begunIn(Feature.VERDICTS.format() - 1);
    }
    RandomReports.START.forEach(this::apply);
    Map<String, AgreedBackend> known = new TreeMap<>();
    for (int turn = 0; turn < 100; turn++) {
      do {
        now = now.plusSeconds(random.nextInt(15));
        apply(RandomReports.next(random));
      } while (random.nextBoolean());

      if (state.backends().withoutExpired(now) != state.backends()) {
        // A planner learns of an expired report only through the write that the response asks for.
        apply(new Command.ReportBackends("other (ada)", List.of()));
      }

      AgreedHealth changed = read();
      if (changed.getFromStart()) {
        known.clear();
      }
      changed.getRemovedList().forEach(known::remove);
      changed.getBackendsList().forEach(it -> known.put(it.getCheck(), it));

      assertThat(known.values())
          .as("turn %d", turn)
          .containsExactlyElementsOf(
              new ChangedChecks().read(state, now, ONE, Optional.empty()).getBackendsList());
    }
  }

  private void reportFirstSuccess(String planner) {
    apply(
        new Command.ReportBackends(
            planner,
            List.of(
                new Backend("web", "", 0, List.of(), Optional.empty(), state.revision(), true))));
  }

  private static List<String> longChecks(int part) {
    return IntStream.range(0, 200).mapToObj(i -> part + " " + i + "x".repeat(990)).toList();
  }

  private Set<String> readToTheEnd() {
    Set<String> checks = new HashSet<>();
    AgreedHealth response;
    do {
      response = read();
      assertThat(response.getSerializedSize()).isLessThan(512 << 10);
      response.getBackendsList().forEach(it -> checks.add(it.getCheck()));
    } while (response.getMore());
    return checks;
  }

  private AgreedHealth read() {
    changes.advance(state);
    AgreedHealth response = changes.read(state, now, ONE, ChangedChecks.Position.parse(position));
    position = response.getPosition();
    return response;
  }

  private void report(String planner, String problem, List<String> checks) {
    List<Backend> backends =
        checks.stream().map(check -> new Backend(check, problem, List.of())).toList();
    apply(new Command.ReportBackends(planner, backends, false, true, List.of()));
  }

  private void apply(Command command) {
    apply(Request.of("ada", command));
  }

  private void apply(Request request) {
    State before = state;
    state = Protocol.apply(before, request, now).state();
    changes.advance(StateDelta.between(before, state));
  }
}
