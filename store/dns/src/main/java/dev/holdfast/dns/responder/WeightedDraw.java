package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Selects one address from each weighted set of an answer.
///
/// The selection applies to the answer section and to additional addresses. It does not apply to
/// glue, which must be complete (RFC 9471): resolvers choose among name servers themselves, so glue
/// has every address that could be selected.
///
/// A selection reads the weights twice and allocates nothing that grows with the set.
record WeightedDraw(RandomSource random) {

  Answer from(Answer answer) {
    if (!applies(answer)) {
      return answer;
    }
    return new Answer(
        answer.rcode(),
        answer.authoritative(),
        reduced(answer.answer(), this::drawn),
        answer.authority(),
        reduced(answer.glue(), WeightedDraw::flattened),
        reduced(answer.additional(), this::drawn));
  }

  /// Whether any set of `answer` is weighted.
  static boolean applies(Answer answer) {
    return isWeighted(answer.answer())
        || isWeighted(answer.glue())
        || isWeighted(answer.additional());
  }

  private static boolean isWeighted(List<OwnedSet> section) {
    for (OwnedSet owned : section) {
      if (owned.set().isWeighted()) {
        return true;
      }
    }
    return false;
  }

  private static List<OwnedSet> reduced(
      List<OwnedSet> section, Function<RecordSet, List<Rdata>> part) {
    if (!isWeighted(section)) {
      return section;
    }
    List<OwnedSet> reduced = new ArrayList<>(section.size());
    for (OwnedSet owned : section) {
      reduced.add(
          owned.set().isWeighted()
              ? new OwnedSet(owned.owner(), owned.set(), part.apply(owned.set()))
              : owned);
    }
    return reduced;
  }

  private List<Rdata> drawn(RecordSet set) {
    return List.of(one(set));
  }

  private static List<Rdata> flattened(RecordSet set) {
    return set.flattened().rdata();
  }

  /// One address, with a probability proportional to its weight; all are equally likely if all
  /// weights are 0.
  Rdata one(RecordSet set) {
    return set.rdata().get(index(set));
  }

  /// Returns a draw that always selects the address at `index` of `set`. If that address has weight
  /// 0 and others do not, the draw selects one of the others.
  static WeightedDraw of(RecordSet set, int index) {
    long before = set.weights().stream().limit(index).mapToLong(weight -> weight).sum();
    boolean allZero = set.weights().stream().allMatch(weight -> weight == 0);
    return new WeightedDraw(bound -> allZero ? index : Math.min(before, bound - 1));
  }

  /// Selects an address like [#one], and returns its index in the set.
  int index(RecordSet set) {
    List<Integer> weights = set.weights();
    long sum = 0;
    for (int i = 0; i < weights.size(); i++) {
      sum += weights.get(i);
    }
    if (sum == 0) {
      return (int) random.below(weights.size());
    }
    long rest = random.below(sum);
    int at = 0;
    while (rest >= weights.get(at)) {
      rest -= weights.get(at++);
    }
    return at;
  }
}
