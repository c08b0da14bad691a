package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.plans.PlanPreview.Verdict;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.NameState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Goal: the verdict of a preview at each name is what the enactment then does there.
class PlanPreviewTest {

  @Test
  void eachVerdictIsWhatTheEnactmentDoes() {
    Set<Class<?>> seen = new HashSet<>();
    for (long seed = 0; seed < 10; seed++) {
      RandomCommands commands = new RandomCommands(seed);
      StoreFixture store = StoreFixture.withZone();
      for (int step = 0; step < 200; step++) {
        store.apply(commands.next(store.state()));
        for (Plan.Sealed plan : store.state().plans().sealedNewestFirst()) {
          List<DomainName> owners = List.copyOf(plan.contents().endpoints().keySet());
          PlanPreview preview = PlanPreview.ofSlice(store.state(), plan, owners, store.now());
          Request request = Request.of("enactor", store.slice(plan.generation(), owners));
          Step enacted = Protocol.apply(store.state(), request, store.now());
          for (DomainName owner : owners) {
            assertThat(preview.at(owner))
                .as("seed %d, step %d, plan %d at %s", seed, step, plan.generation(), owner)
                .isEqualTo(observed(store.state(), enacted, owner));
            seen.add(preview.at(owner).getClass());
          }
        }
      }
    }
    assertThat(seen).containsExactlyInAnyOrder(Verdict.class.getPermittedSubclasses());
  }

  private static Verdict observed(State state, Step step, DomainName owner) {
    List<Refusal> refusals =
        step.reply().outcome().refusals().stream()
            .filter(it -> it.endpoint().equals(Optional.of(owner)))
            .toList();
    if (!refusals.isEmpty()) {
      return refusals.getFirst() instanceof Refusal.StaleGeneration
          ? new Verdict.Overtaken(refusals)
          : new Verdict.Refused(refusals);
    }
    NameState before = state.zones().at(owner);
    NameState after = step.state().zones().at(owner);
    return before.contents().equals(after.contents())
        ? new Verdict.Unchanged(before.generation() == after.generation())
        : new Verdict.WouldChange();
  }

  @Test
  void otherPoolsAreAChange() {
    StoreFixture store = StoreFixture.withZone();
    DomainName www = DomainName.of("www.example.");
    store.apply(store.put("www.example.", StoreFixture.a(1)));
    Pools pools =
        new Pools(List.of(new Pools.Pool(RecordType.A, 60, StoreFixture.a(1, 2).rdata(), 0)));
    store.plan(
        PlanOrigin.Source.FILES,
        List.of(new Command.Desired(www, store.contents("www.example."), pools)));
    Plan.Sealed plan = store.state().plans().sealedNewestFirst().getFirst();

    PlanPreview preview = PlanPreview.ofSlice(store.state(), plan, List.of(www), store.now());

    assertThat(preview.at(www)).isEqualTo(new Verdict.WouldChange());
    assertThat(preview.changeAt(www))
        .isEqualTo(new PlannedChange(false, true, true, store.state().zones().at(www).wanted()));
  }
}
