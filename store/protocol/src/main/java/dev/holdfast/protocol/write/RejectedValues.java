package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.zone.EndpointUpdate;
import java.util.Collection;
import java.util.Optional;

/// Keeps plans from bringing a value that a roll-back has rejected, and ends the rejections that
/// the writes of one command settle.
///
/// A plan that follows files seldom gets this refusal. The roll-back has marked the record set as
/// changed by hand, so the plan leaves it alone, and the name's other record sets go on.
record RejectedValues(Rejections rejections, Writer writer, long generation) {

  Optional<Refusal> refusal(Proposal proposal) {
    DomainName owner = proposal.update().owner();
    if (rejections.at(owner).isEmpty() || !isPlan()) {
      return Optional.empty();
    }
    return rejections.against(owner, proposal.update().after().live().wanted()).stream()
        .findFirst()
        .map(it -> new Refusal.Rejected(owner, it.type().toString(), it.plan(), it.by().author()));
  }

  /// The fail-over of an earlier release's planner is no edit.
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
        : writer instanceof Writer.Retiring || rejection.isIn(update.after().live().wanted());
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
