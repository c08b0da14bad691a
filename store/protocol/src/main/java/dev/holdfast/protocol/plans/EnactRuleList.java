package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.EnactRules;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.core.WriteRules;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.PlanMerge;
import dev.holdfast.protocol.write.WriteRuleList;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// The rules that [dev.holdfast.protocol.core.Enactment] asks for one command, in their order.
///
/// | | rule | why it has this place |
/// |---|---|---|
/// | 1 | The overrides are in force. | Callers learn of an expired override even if no guard needs it. |
/// | 2 | The names are as they were reviewed. | It needs the sealed plan, and refuses all of it. |
/// | 3 | The plan is not that of an import. | Previews show this refusal at each waiting name. |
/// | 4 | New names follow their parents ([NameOrder]). | It depends on the names written so far. |
/// | 5 | The apex of a staged zone goes last. | The most important name must not try a change first. |
///
/// Each name then passes the fence and the [WriteRuleList].
public record EnactRuleList(State state, Command.EnactPlan command, Change change)
    implements EnactRules {

  @Override
  public Optional<Refusal> refusalOfOverrides() {
    return OverrideUse.problem(state, command.overrides());
  }

  @Override
  public Optional<Refusal> refusalOfPlan(Plan.Sealed plan) {
    if (command.reviewed().isEmpty()) {
      return Optional.empty();
    }
    Digest reviewed = command.reviewed().get();
    Digest now = ReviewDigest.digest(state, plan, command.scope());
    return now.equals(reviewed)
        ? Optional.empty()
        : Optional.of(new Refusal.NotAsReviewed(plan.generation(), reviewed, now));
  }

  @Override
  public Optional<Refusal> refusalOfScope(Plan.Sealed plan) {
    return AtomicPlans.refusalOfImport(state, plan, command);
  }

  @Override
  public Order order(Plan.Sealed plan) {
    return new PostponedNames(state, new NameOrder(state, plan));
  }

  @Override
  public Optional<Edit> edit(
      Plan.Sealed plan, DomainName owner, RecordSets contents, NameState name) {
    return PlanMerge.edit(plan, owner, contents, name, state.rules().format());
  }

  @Override
  public WriteRules ofWrite(Plan.Sealed plan, Command.Mode mode) {
    OverrideUse overrides = OverrideUse.ofEnactment(state, command.overrides(), plan.generation());
    return new WriteRuleList(state, Writer.of(plan), plan.generation(), mode, overrides, change);
  }

  private static final class PostponedNames implements Order {

    private final State state;
    private final NameOrder order;

    /// A command may list a name before the parent for which it waits.
    private final SortedMap<DomainName, NameState> children = new TreeMap<>();

    private final List<NameState> apexes = new ArrayList<>();

    PostponedNames(State state, NameOrder order) {
      this.state = state;
      this.order = order;
    }

    @Override
    public boolean postpones(DomainName owner, NameState name, LiveWriter writer) {
      if (state.has(Feature.DEFINITIONS)
          && name.zone().filter(it -> it.isStaged() && it.name().equals(owner)).isPresent()) {
        apexes.add(name);
        return true;
      }
      if (order.refusals(name, writer::hasWritten).isEmpty()) {
        return false;
      }
      children.put(owner, name);
      return true;
    }

    @Override
    public void writePostponed(LiveWriter writer, BiConsumer<DomainName, NameState> write) {
      children.forEach((owner, name) -> {
        List<Refusal> waits = order.refusals(name, writer::hasWritten);
        waits.forEach(writer::refuse);
        if (waits.isEmpty()) {
          write.accept(owner, name);
        }
      });
      apexes.forEach(apex -> write.accept(apex.owner(), apex));
      children.clear();
      apexes.clear();
    }

    @Override
    public boolean needsRepeat(LiveWriter.Result attempt) {
      return order.hasHiddenWildcard(attempt);
    }
  }
}
