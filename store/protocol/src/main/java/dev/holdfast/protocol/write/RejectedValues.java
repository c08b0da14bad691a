package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.core.Draft;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keeps plans from bringing a value that a rollback has rejected, and ends the rejections that the
/// writes of one command settle.
///
/// A plan that follows files leaves a rejected record set alone, so that the name's other record
/// sets go on. Any other plan is refused at that name. So is every plan at a new name below a
/// wildcard while its addresses are rejected, if the plan has other records for that name or its
/// subtree. Those records would hide the wildcard.
final class RejectedValues {
  private final Rejections rejections;
  private final Writer writer;
  private final long generation;

  /// Whether the plan would write a record into a new subtree, by the subtree's top. All names of a
  /// large subtree may be rejected, and each of them asks.
  private final Map<DomainName, Boolean> begunSubtrees = new HashMap<>();

  RejectedValues(Rejections rejections, Writer writer, long generation) {
    this.rejections = rejections;
    this.writer = writer;
    this.generation = generation;
  }

  /// Takes the rejected values out of what files want, and marks their record sets as changed by
  /// hand. The rollback could not set that mark if the name was frozen, or if no plan with the
  /// value waited there.
  Edit allowed(NameState name, Edit edit) {
    return writer instanceof Writer.OfPlan it ? allowed(rejections, it.plan(), name, edit) : edit;
  }

  static Edit allowed(Rejections rejections, Plan.Sealed plan, NameState name, Edit edit) {
    if (rejections.at(name.owner()).isEmpty()
        || !plan.origin().followsFiles()
        || !plan.statesDefinitions()) {
      return edit;
    }
    List<RecordType> types =
        new ArrayList<>(
            rejections.against(name.owner(), edit.wanted()).stream().map(Rejection::type).toList());
    Optional<Wanted> rest = edit.wanted().taking(types, name.wanted());
    if (types.isEmpty() || rest.isEmpty()) {
      return edit;
    }
    Wanted files = edit.wanted();
    if (edit.handEdit().orElse(null) instanceof Provenance.ByHand mark) {
      files = mark.wanted();
      types.addAll(mark.types());
    }
    return new Edit(
        rest.get(),
        edit.pools(),
        Optional.of(Provenance.of(plan.origin().files(), files, types, rest.get())));
  }

  Optional<Refusal> refusal(State state, Proposal proposal) {
    DomainName owner = proposal.update().owner();
    if (rejections.at(owner).isEmpty() || !isPlan()) {
      return Optional.empty();
    }
    return rejections.against(owner, proposal.update().after().live().wanted()).stream()
        .findFirst()
        .or(() ->
            addressLeftOut(proposal.update()).filter(_ -> state.has(Feature.REJECTED_ADDRESSES)))
        .map(it -> new Refusal.Rejected(owner, it.type().toString(), it.plan(), it.by().author()));
  }

  /// The rejected record set without which a plan's new name would leave the clients of a wildcard
  /// with no address.
  private Optional<Rejection> addressLeftOut(EndpointUpdate update) {
    NameState name = update.before();
    Wanted next = update.after().live().wanted();
    if (!(writer instanceof Writer.OfPlan it)
        || !name.wanted().isEmpty()
        || !it.plan().contents().covers(name.owner())) {
      return Optional.empty();
    }
    Optional<DomainName> top = NewNames.subtreeOf(name);
    Wanted wildcard =
        top.flatMap(DomainName::parent)
            .map(above -> name.zone().orElseThrow().at(above.wildcard()).wanted())
            .orElse(Wanted.NONE);
    if (!NewNames.hasAddress(wildcard)
        || next.isEmpty()
            && !begunSubtrees.computeIfAbsent(
                top.orElseThrow(), key -> begins(it.plan(), name.zone().orElseThrow(), key))) {
      return Optional.empty();
    }
    return rejections.against(name.owner(), it.plan().contents().wanted(name.owner())).stream()
        .filter(rejection -> NewNames.hasAddress(rejection.value()))
        .filter(rejection ->
            !NewNames.hasAddress(next)
                || wildcard.has(rejection.type())
                || wildcard.has(RecordType.CNAME))
        .findFirst();
  }

  /// Whether the plan still has a record set for the subtree that is not rejected.
  private boolean begins(Plan.Sealed plan, Zone zone, DomainName top) {
    return plan.contents().endpoints().tailMap(top, true).keySet().stream()
        .takeWhile(owner -> owner.isWithin(top))
        .filter(owner -> !owner.isOuterSide() && Fence.passes(plan.generation(), zone.at(owner)))
        .anyMatch(owner -> {
          Wanted wanted = plan.contents().wanted(owner);
          List<RecordType> rejected =
              rejections.against(owner, wanted).stream().map(Rejection::type).toList();
          return !rejected.containsAll(wanted.differing(Wanted.NONE));
        });
  }

  /// The failover of an earlier release's planner is no edit.
  private boolean isPlan() {
    return writer instanceof Writer.Import
        || writer instanceof Writer.OfPlan it && it.origin().source() != PlanOrigin.Source.HEALTH;
  }

  Rejections after(Draft draft) {
    return rejections.byName().isEmpty()
        ? rejections
        : after(draft.restated(), after(draft.changed().all(), rejections));
  }

  private Rejections after(Collection<EndpointUpdate> updates, Rejections before) {
    Rejections left = before;
    for (EndpointUpdate update : updates) {
      left = left.without(update.owner(), it -> ends(it, update));
    }
    return left;
  }

  private boolean ends(Rejection rejection, EndpointUpdate update) {
    return isPlan()
        ? generation > rejection.plan() && !isLeftAlone(rejection.type(), update)
        : writer instanceof Writer.Retiring
            || writer instanceof Writer.Revert
            || rejection.isIn(update.after().live().wanted());
  }

  /// Whether the record set is as it was, and not as the plan states it.
  private boolean isLeftAlone(RecordType type, EndpointUpdate update) {
    return writer instanceof Writer.OfPlan it
        && (it.plan().contents().intent(update.owner()).keptTypes().contains(type)
            || it.origin().followsFiles()
                && update.after().provenance() instanceof Provenance.ByHand edit
                && edit.types().contains(type));
  }
}
