package dev.holdfast.wanted;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Addresses that serve the same purpose, or targets of a CNAME.
public record Pool(String name, List<Member> members) {
  /// Whether a value may be in an answer.
  public enum Status {
    /// It counts as healthy without a check.
    UP,
    /// It is in no answer.
    DOWN,
    /// Its check decides.
    OBEY
  }

  /// @param value an address, or the target of a CNAME
  /// @param weight its share of the answers, from 1 on
  public record Member(Rdata value, int weight, Status status) {
    public Member {
      // Equal definitions are one object, so they cannot differ in their capitals.
      value = value.canonical();
      if (weight < 1 || weight > RecordSet.MAX_WEIGHT) {
        throw new InvalidRecordException(
            "weight %d in a pool is not in 1..%d".formatted(weight, RecordSet.MAX_WEIGHT));
      }
    }
  }

  public Pool {
    name = CommonParts.shared(name);
    members = List.copyOf(members.stream().map(CommonParts::shared).toList());
  }

  /// The values that may be in an answer.
  public List<Rdata> values() {
    return valuesOf(where(_ -> true));
  }

  /// The members that may be in an answer, and that `test` accepts.
  public List<Member> where(Predicate<Member> test) {
    List<Member> found = new ArrayList<>(members.size());
    for (Member member : members) {
      if (member.status() != Status.DOWN && test.test(member)) {
        found.add(member);
      }
    }
    return found;
  }

  static List<Rdata> valuesOf(List<Member> members) {
    List<Rdata> values = new ArrayList<>(members.size());
    members.forEach(member -> values.add(member.value()));
    return values;
  }
}
