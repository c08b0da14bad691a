package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.NameCondition;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A put that repeats an answer keeps the pools or the ALIAS behind it, unless it is static on
/// purpose. A name whose pools or ALIAS a put has replaced is listed among the conditions.
final class PutJudge {
  private final World world;
  private final Chronicle chronicle;

  private final Set<DomainName> givenBack = new HashSet<>();

  PutJudge(World world, Chronicle chronicle) {
    this.world = world;
    this.chronicle = chronicle;
  }

  void judge(Act act) {
    if (act.command() instanceof Command.GiveBack back) {
      givenBack.addAll(back.names());
    }
    if (act.command() instanceof Command.PutRecordSets puts
        && act.outcome() instanceof Outcome.RecordSetsPut) {
      puts.puts().forEach(put -> judge(act, put));
    }
  }

  private void judge(Act act, Command.Put put) {
    RecordSet set = put.recordSet();
    View.Name was = act.before().at(put.owner());
    Stated.Fixed stated = Stated.Fixed.of(set.ttlSeconds(), View.texts(set.type(), set.rdata()));
    Stated earlier = was.wanted().get(set.type());
    Stated next = act.after().at(put.owner()).wanted().get(set.type());
    Stated kept =
        switch (earlier) {
          case Stated.Pooled record -> record.withTtl(stated.ttl());
          case Stated.Alias alias -> new Stated.Alias(alias.target(), stated.ttl());
          case null, default -> stated;
        };
    boolean repeats =
        Stream.of(Stated.Client.values())
            .allMatch(client -> was.answer(set.type(), client).equals(stated.values()));
    boolean listsPool =
        earlier instanceof Stated.Pooled record
            && stated.values().equals(Set.copyOf(record.chain().getFirst()));
    // A put that has no variants and no weights can be meant to remove those.
    boolean mustKeep =
        !put.isStatic()
            && repeats
            && was.live()
                .orElseThrow()
                .contents()
                .find(set.type())
                .filter(it ->
                    !it.hasVariants()
                        && (it.weights().isEmpty() || it.ttlSeconds() != stated.ttl()))
                .isPresent();
    boolean mayKeep = !put.isStatic() && (repeats || listsPool);
    if (!(mayKeep && kept.equals(next) || !mustKeep && stated.equals(next))) {
      throw Property.FAIL_OVER.broken(
          "a put keeps or replaces pools against its meaning", put, was, next);
    }
    if (!kept.equals(stated) && (put.isStatic() || kept.equals(next))) {
      world.count(put.isStatic() ? Situation.PINNED : Situation.POOL_KEPT);
    }
  }

  /// Checks the names at which a put has replaced pools that the files have had ever since a
  /// planner brought them.
  void judgeRest(PlanFiles files, Map<DomainName, NameCondition> conditions) {
    for (DomainName owner : files.entries().keySet()) {
      Slot slot = new Slot(owner, RecordType.A);
      List<Chronicle.Edit> edits = chronicle.edits(slot);
      if (edits.size() > 1
          && makesStatic(edits.getFirst())
          && edits.getFirst().before().equals(slot.in(files))
          && edits
              .get(1)
              .plan()
              .filter(it -> !it.isManual() && !chronicle.hasChanged(slot, it.files(), files))
              .isPresent()
          && !conditions.containsKey(owner)
          && !world.exempts(Situation.STATIC_GIVEN_BACK, givenBack.contains(owner))) {
        throw Property.TRUTH.broken("a name that a put has made static counts as normal", owner);
      }
    }
  }

  private static boolean makesStatic(Chronicle.Edit edit) {
    return edit.plan().isEmpty()
        && !edit.isUndo()
        && edit.before().filter(it -> !(it instanceof Stated.Fixed)).isPresent()
        && edit.after().filter(Stated.Fixed.class::isInstance).isPresent();
  }
}
