package dev.holdfast.mapping;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.reports.EndpointStatus.Waiting;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.HandEdit;
import dev.holdfast.v1.WaitingPlan;
import dev.holdfast.wanted.Intent;
import java.util.List;
import java.util.Optional;

/// Converts the status of an endpoint, which planners compare with their files, to a message and
/// back.
public final class EndpointStatusMessages {

  public static final dev.holdfast.v1.EndpointStatus NOT_PERMITTED =
      dev.holdfast.v1.EndpointStatus.newBuilder().setNotPermitted(true).build();

  private EndpointStatusMessages() {}

  /// @param withDefinitions false for planners of earlier releases, which get pools instead
  public static dev.holdfast.v1.EndpointStatus message(
      EndpointStatus status, boolean withDefinitions) {
    dev.holdfast.v1.EndpointStatus.Builder message =
        dev.holdfast.v1.EndpointStatus.newBuilder()
            .setGeneration(status.generation())
            .setRevision(status.revision())
            .addAllRecordSets(RecordSetMessages.messages(status.live()))
            .setRemovableAddresses(status.removable())
            .addAllTypesOwnedByNodes(texts(status.ownedByNodes()))
            .setCountsPlans(status.countsPlans())
            .setLeastAddresses(status.leastAddresses())
            .setStaged(status.isStaged())
            .addAllRestorablePools(PoolMessages.messages(status.restorablePools()))
            .setSource(status.source())
            .setEditedAt(TimeMessages.message(status.editedAt()))
            .setPlannedBySource(status.provenance().files().hasSource())
            .setApex(status.isApex());
    status.zone().ifPresent(zone -> message.setZoneLabelCount(zone.labelCount()));
    if (status.provenance() instanceof Provenance.InDoubt) {
      message.setInDoubt(true);
    } else if (!(status.provenance() instanceof Provenance.Unknown)) {
      message.setFilesVersion(PlannerMessages.message(status.provenance().files()));
    }
    if (withDefinitions && !status.definition().isEmpty()) {
      message.setDefinition(DefinitionMessages.message(status.definition()));
    } else {
      message.addAllPools(PoolMessages.messages(status.pools()));
    }
    if (status.provenance() instanceof Provenance.ByHand edit) {
      message.setByHand(
          HandEdit.newBuilder()
              .addAllPlanned(RecordSetMessages.messages(edit.planned()))
              .addAllTypes(texts(edit.types())));
      if (withDefinitions && !edit.definition().isEmpty()) {
        message.getByHandBuilder().setDefinition(DefinitionMessages.message(edit.definition()));
      }
    }
    status.waiting().ifPresent(plan -> message.setWaiting(message(plan, withDefinitions)));

    return message.build();
  }

  private static WaitingPlan.Builder message(Waiting plan, boolean withDefinitions) {
    Intent intent = plan.intent();
    WaitingPlan.Builder message =
        WaitingPlan.newBuilder()
            .setGeneration(plan.generation())
            .setSource(PlannerMessages.message(plan.origin().source()))
            .setPlanner(plan.origin().planner())
            .setFilesVersion(PlannerMessages.message(plan.origin().files()))
            .setKeepsHandEdits(plan.origin().keepsHandEdits())
            .setStatesDefinitions(plan.origin().statesDefinitions())
            .setOpenedRevision(plan.openedAt())
            .setHeld(plan.isHeld())
            .setFitsZoneLimits(plan.fitsZoneLimits())
            .addAllEarlierAtomicPlans(plan.earlierAtomic())
            .addAllRecordSets(RecordSetMessages.messages(plan.contents()))
            .addAllKeptTypes(texts(intent.keptTypes()))
            .setEndsHandEdit(intent.endsHandEdit());
    plan.origin().sourceFiles().map(VersionMessages::message).ifPresent(message::setFiles);
    plan.origin().atomicity().map(PlannerMessages::message).ifPresent(message::setAtomicity);
    return withDefinitions && !intent.definition().isEmpty()
        ? message.setDefinition(DefinitionMessages.message(intent.definition()))
        : message.addAllPools(PoolMessages.messages(plan.pools()));
  }

  private static List<String> texts(List<RecordType> types) {
    return types.stream().map(TypeText::print).toList();
  }

  public static EndpointStatus status(DomainName owner, dev.holdfast.v1.EndpointStatus status) {
    FilesVersion files =
        PlannerMessages.files(
            Field.FROM_NODE, status.getFilesVersion(), status.getPlannedBySource());
    Provenance provenance =
        status.hasFilesVersion() ? new Provenance.Planned(files) : Provenance.UNKNOWN;
    if (status.getInDoubt()) {
      // The name gets a plan in any case, so only the store needs the types.
      provenance = new Provenance.InDoubt(List.of());
    } else if (status.hasByHand()) {
      RecordSets planned = RecordSetMessages.contents(status.getByHand().getPlannedList());
      provenance =
          new Provenance.ByHand(
              files,
              planned,
              types(status.getByHand().getTypesList()),
              DefinitionMessages.definition(status.getByHand().getDefinition()));
    }
    return new EndpointStatus(
        owner,
        status.getGeneration(),
        status.getRevision(),
        RecordSetMessages.contents(status.getRecordSetsList()),
        provenance,
        status.hasWaiting() ? Optional.of(waiting(status.getWaiting())) : Optional.empty(),
        status.getRemovableAddresses(),
        types(status.getTypesOwnedByNodesList()),
        status.getApex(),
        PoolMessages.pools(Field.FROM_NODE, status.getPoolsList()),
        status.getLeastAddresses(),
        status.hasZoneLabelCount()
            ? Optional.of(owner.plain().ancestor(status.getZoneLabelCount()))
            : Optional.empty(),
        status.getStaged(),
        PoolMessages.pools(Field.FROM_NODE, status.getRestorablePoolsList()),
        DefinitionMessages.definition(status.getDefinition()),
        status.getCountsPlans(),
        status.getSource(),
        TimeMessages.instant(status.getEditedAt()));
  }

  private static Waiting waiting(WaitingPlan plan) {
    return new Waiting(
        plan.getGeneration(),
        plan.getOpenedRevision(),
        new PlanOrigin(
            PlannerMessages.source(plan.getSource()).orElse(PlanOrigin.Source.FILES),
            plan.getPlanner(),
            PlannerMessages.files(Field.FROM_NODE, plan.getFilesVersion(), plan.hasFiles()),
            plan.getKeepsHandEdits(),
            plan.getStatesDefinitions(),
            Optional.of(plan.getFiles())
                .filter(_ -> plan.hasFiles())
                .map(it -> VersionMessages.files(Field.FROM_NODE, it)),
            PlannerMessages.atomicity(plan.getAtomicity())),
        RecordSetMessages.contents(plan.getRecordSetsList()),
        PoolMessages.pools(Field.FROM_NODE, plan.getPoolsList()),
        plan.getHeld(),
        plan.getFitsZoneLimits(),
        List.copyOf(plan.getEarlierAtomicPlansList()),
        new Intent(
            DefinitionMessages.definition(plan.getDefinition()),
            types(plan.getKeptTypesList()),
            plan.getEndsHandEdit()));
  }

  private static List<RecordType> types(List<String> types) {
    return types.isEmpty() ? List.of() : types.stream().map(TypeText::parse).toList();
  }
}
