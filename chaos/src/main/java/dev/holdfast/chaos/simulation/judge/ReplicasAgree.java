package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.chaos.simulation.cluster.Member;
import dev.holdfast.chaos.simulation.disk.LogRecord;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.codec.StateSum;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Compares each node's state with the reference, and its DNS answers with its earlier ones.
final class ReplicasAgree {

  /// How many entries lie between two checks of a node's whole state.
  private static final int COMPARED_EVERY = 16;

  /// A node's last answer for a name.
  private record LastAnswer(long generation, boolean address, long revision) {
    private static final LastAnswer NOTHING = new LastAnswer(0, false, 0);
  }

  /// A state and its checksum. The next checksum is computed from the changes alone.
  private record Summed(State state, StateSum sum) {
    private static final Summed NOTHING = new Summed(State.EMPTY, StateSum.ZERO);

    private Summed to(State next) {
      return new Summed(next, sum.plus(StateSum.difference(state, next)));
    }
  }

  private final List<DomainName> names;
  private final ReferenceReplica witness;
  private final NeverEmpty neverEmpty;
  private final Tally tally;
  private final Map<Integer, Map<DomainName, LastAnswer>> lastAnswers = new HashMap<>();
  private final Map<Integer, Zones> checkedZones = new HashMap<>();
  private final Map<Integer, Summed> summed = new HashMap<>();
  private final Map<Long, StateSum> witnessSums = new HashMap<>();
  private Summed witnessSummed = Summed.NOTHING;
  private long witnessSummedAt;

  ReplicasAgree(
      List<DomainName> names, ReferenceReplica witness, NeverEmpty neverEmpty, Tally tally) {
    this.names = names;
    this.witness = witness;
    this.neverEmpty = neverEmpty;
    this.tally = tally;
  }

  void applied(Member node, LogRecord record, State after, List<Step> steps) {
    ReferenceReplica.Entry expected = expectedAt(node, record.index());
    if (!after.counters().equals(expected.after().counters())) {
      throw differs(node, record.index(), "counters");
    }
    for (int i = 0; i < steps.size(); i++) {
      if (!steps.get(i).reply().equals(expected.steps().get(i).reply())) {
        throw differs(node, record.index(), "replies");
      }
      if (!steps.get(i).events().equals(expected.steps().get(i).events())) {
        throw differs(node, record.index(), "events");
      }
    }
    if (record.index() % COMPARED_EVERY == 0) {
      compare(node);
    }
  }

  private ReferenceReplica.Entry expectedAt(Member node, long index) {
    if (index > witness.last()) {
      throw new BreachException(
          "committed stays committed",
          "%s applied entry %d, which nobody committed".formatted(node.name(), index));
    }
    return witness.at(index);
  }

  private static BreachException differs(Member node, long index, String what) {
    return new BreachException(
        "equal copies",
        "%s made something else of entry %d than the others: its %s differ"
            .formatted(node.name(), index, what));
  }

  /// Compares the checksum of a node's state with that of the reference at the same index.
  void compare(Member node) {
    long index = node.applied();
    if (index == 0) {
      return;
    }
    tally.count(CoverageGoal.STATE_COMPARED);
    Summed now = summed.getOrDefault(node.id(), Summed.NOTHING).to(node.state());
    summed.put(node.id(), now);
    if (!now.sum().equals(witnessSum(node, index))) {
      throw differs(node, index, "state's sum");
    }
  }

  private StateSum witnessSum(Member node, long index) {
    StateSum known = witnessSums.get(index);
    if (known != null) {
      return known;
    }
    State state = expectedAt(node, index).after();
    Summed now = index > witnessSummedAt ? witnessSummed.to(state) : Summed.NOTHING.to(state);
    if (index > witnessSummedAt) {
      witnessSummed = now;
      witnessSummedAt = index;
    }
    witnessSums.put(index, now.sum());
    return now.sum();
  }

  void replaced(Member node) {
    summed.remove(node.id());
    compare(node);
    checkAnswers(node);
  }

  /// Only a node that lost its disk may return to older answers.
  void restarted(Member node, boolean wiped) {
    checkedZones.remove(node.id());
    if (wiped) {
      lastAnswers.remove(node.id());
    }
    replaced(node);
  }

  /// Checks a node's answers for every name, whenever they may have changed.
  void checkAnswers(Member node) {
    Zones zones = node.durable().zones();
    if (checkedZones.put(node.id(), zones) != zones) {
      names.forEach(name -> judge(node, name));
    }
  }

  void asked(Member node, DomainName name) {
    tally.count(CoverageGoal.DNS_ANSWER);
    judge(node, name);
  }

  private void judge(Member node, DomainName name) {
    Zones zones = node.durable().zones();
    long generation = Answers.generation(zones, name);
    boolean address = Answers.hasAddress(zones, name);
    long revision = node.durable().revision();
    Map<DomainName, LastAnswer> ofNode =
        lastAnswers.computeIfAbsent(node.id(), _ -> new HashMap<>());
    LastAnswer before = ofNode.getOrDefault(name, LastAnswer.NOTHING);
    // A name without a zone has no generation; its last one counts again when the zone returns.
    ofNode.put(name, new LastAnswer(Math.max(generation, before.generation()), address, revision));
    if (generation != 0 && generation < before.generation()) {
      throw new BreachException(
          "forward only",
          "%s answered %s from generation %d, and now answers from %d"
              .formatted(node.name(), name, before.generation(), generation));
    }
    if (before.address() && !address && !neverEmpty.wasEmptied(name, before.revision(), revision)) {
      throw new BreachException(
          "never empty",
          "%s answered %s with an address, and now with none".formatted(node.name(), name));
    }
  }
}
