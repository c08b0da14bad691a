package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.journal.Entries;
import dev.holdfast.v1.AuditEntry;
import java.util.List;
import java.util.Optional;

/// Each change of an answer, the SOA included, is shown by the command's entry in the audit log.
final class AuditJudge {
  private final World world;
  private final Resolver resolver;

  /// The only field of an SOA that the files edit.
  private Optional<Integer> negativeTtl = Optional.empty();

  AuditJudge(World world, Resolver resolver) {
    this.world = world;
    this.resolver = resolver;
  }

  void judge(Act act, State before, Request request, Step step) {
    if (before.zones() == step.state().zones()) {
      return;
    }
    List<DomainName> changed =
        act.written().stream()
            .filter(
                owner -> !act.before().at(owner).answers().equals(act.after().at(owner).answers()))
            .toList();
    Optional<Integer> earlierTtl = negativeTtl;
    negativeTtl = resolver.negativeTtl(Catalogue.SHOP);
    boolean hasOtherSoa = earlierTtl.isPresent() && !earlierTtl.equals(negativeTtl);
    if (changed.isEmpty() && !hasOtherSoa) {
      return;
    }
    if (step.state().audit().last() != before.audit().last() + 1) {
      throw Property.AUDIT.broken("answers change without an entry", act.command(), changed);
    }
    List<AuditEntry> lines = Entries.linesOf(Replica.Step.of(before, request, step));
    changed.forEach(owner -> judgeName(owner, lines));
    if (hasOtherSoa) {
      judgeSoa(earlierTtl.orElseThrow(), lines);
    }
  }

  private void judgeName(DomainName owner, List<AuditEntry> lines) {
    if (lines.stream()
        .flatMap(line -> line.getChangesList().stream())
        .noneMatch(change -> change.getNamesList().contains(owner.toString()))) {
      throw Property.AUDIT.broken("an entry lacks a name whose answer has changed", owner, lines);
    }
    world.count(Situation.AUDITED);
  }

  private void judgeSoa(int earlierTtl, List<AuditEntry> lines) {
    if (lines.stream()
        .flatMap(line -> line.getSoaChangesList().stream())
        .noneMatch(change ->
            change.getZone().equals(Catalogue.SHOP.toString())
                && change.getBefore().getFields().getMinimumSeconds() == earlierTtl
                && change.getAfter().getFields().getMinimumSeconds()
                    == negativeTtl.orElseThrow())) {
      throw Property.AUDIT.broken(
          "an entry lacks the change of the SOA", earlierTtl, negativeTtl, lines);
    }
    world.count(Situation.SOA_AUDITED);
  }
}
