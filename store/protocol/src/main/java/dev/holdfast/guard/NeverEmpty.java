package dev.holdfast.guard;

import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.Optional;

/// An endpoint that answers keeps answering, for the clients of every variant.
///
/// An endpoint must not lose the last of any of these four things: the addresses that it leads to
/// (A, AAAA, or those at the end of a CNAME), its name servers (without them no name below it
/// answers), its answers of any type, and its DNAME (which answers for the names below it). TXT
/// does not count as an answer, because tokens such as those for domain validation are meant to be
/// removed again.
public final class NeverEmpty implements Guard {

  public static final String RULE = "never-empty";

  @Override
  public String rule() {
    return RULE;
  }

  @Override
  public boolean isSetIn(GuardSettings settings) {
    return false;
  }

  @Override
  public Optional<Violation> judge(GuardedChange change) {
    return change.inAnyVariant(NeverEmpty::judgeVariant);
  }

  /// A quick test that spares most changes the full check. A record set is never empty, so an
  /// endpoint that keeps all its types keeps answering, unless it depends on the target of a CNAME.
  public static boolean mayRefuse(RecordSets live, RecordSets next) {
    return !live.isEmpty() && (live.has(RecordType.CNAME) || !live.hasSameTypesAs(next));
  }

  private static Optional<Violation> judgeVariant(GuardedChange change) {
    RecordSets live = change.live();
    RecordSets next = change.next();
    return runsOut(Essential.ADDRESS, addresses(change.reached()), addresses(change.reachable()))
        .or(() ->
            runsOut(
                Essential.NAME_SERVER, values(live, RecordType.NS), values(next, RecordType.NS)))
        .or(() -> runsOut(Essential.ANSWER, answers(live), answers(next)))
        .or(() ->
            runsOut(
                Essential.DNAME, values(live, RecordType.DNAME), values(next, RecordType.DNAME)));
  }

  private static Optional<Violation> runsOut(Essential thing, int before, int after) {
    return before > 0 && after == 0
        ? Optional.of(new Violation.RunsOut(thing, before))
        : Optional.empty();
  }

  /// A CNAME out of the store leads to addresses nobody here can count; it counts as one.
  private static int addresses(ReachableAddresses reach) {
    return reach.size() + (reach.outside() ? 1 : 0);
  }

  private static int values(RecordSets contents, RecordType type) {
    return contents.find(type).map(set -> set.rdata().size()).orElse(0);
  }

  /// How many values of `contents` count as answers: all but those of TXT.
  public static int answers(RecordSets contents) {
    int values = 0;
    for (RecordSet set : contents) {
      values += set.type().equals(RecordType.TXT) ? 0 : set.rdata().size();
    }
    return values;
  }
}
