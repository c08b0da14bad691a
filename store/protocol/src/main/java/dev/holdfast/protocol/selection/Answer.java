package dev.holdfast.protocol.selection;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The records that the facts ask for at a name, before freezes and guards.
///
/// @param facts of all values that the name may answer with
/// @param working the values that are healthy or count as such
/// @param condition of the answer that the name had when this one was selected
public record Answer(
    RecordSets contents, Map<Rdata, Fact> facts, Set<Rdata> working, NameCondition condition) {
  /// The values that only a drain keeps out of `written`.
  public List<Rdata> drainedFrom(RecordSets written) {
    List<Rdata> drained = new ArrayList<>(0);
    facts.forEach((value, fact) -> {
      if (fact.isDrained() && working.contains(value)) {
        drained.add(value);
      }
    });
    if (!drained.isEmpty()) {
      drained.removeAll(valuesIn(written));
    }
    return drained;
  }

  /// This answer with the record sets of `live` that it would withdraw.
  public Answer withdrawingNothingOf(Wanted live) {
    RecordSets all = contents;
    for (RecordSet set : live.contents()) {
      all = all.has(set.type()) ? all : all.with(set);
    }
    return new Answer(all, facts, working, condition);
  }

  /// The same in an edit, where only values of `next` may stay.
  public Answer withdrawingNothingOf(Wanted live, Wanted next) {
    RecordSets all = contents;
    for (PooledSet set : next.definition().pooled()) {
      Optional<RecordSet> was = live.contents().find(set.type());
      if (was.isPresent() && !all.has(set.type())) {
        all = all.with(was.filter(set::couldAnswer).orElseGet(set::whole));
      }
    }
    return new Answer(all, facts, working, condition);
  }

  /// The addresses in `contents`, or the targets of their CNAME.
  public static Set<Rdata> valuesIn(RecordSets contents) {
    Set<Rdata> values = new LinkedHashSet<>();
    for (RecordSet set : contents) {
      if (RecordSet.canVary(set.type())) {
        values.addAll(set.answered());
      }
    }
    return values;
  }

  /// An address or the target of a CNAME, as stored reasons and refusals have it.
  public static String text(RecordType type, Rdata value) {
    return type.isAddress()
        ? Network.addressText(value)
        : DomainName.fromWire(value.toBytes()).toString();
  }
}
