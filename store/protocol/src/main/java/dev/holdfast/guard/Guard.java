package dev.holdfast.guard;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Stored;
import dev.holdfast.rollout.RollOutPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// A protective rule on the change of one endpoint.
public interface Guard {

  /// The rule's name, as refusals, settings and overrides write it, e.g. `never-empty`.
  String rule();

  /// What is wrong with `change`, if anything.
  Optional<Violation> judge(GuardedChange change);

  /// Whether `settings` have a value for this guard.
  boolean isSetIn(GuardSettings settings);

  /// The way in which a change breaks a guard.
  ///
  /// Refusals store these records, and the API shows their names and fields. `FixedTexts` has their
  /// wording.
  sealed interface Violation {

    /// The name of the guard.
    default String rule() {
      return switch (this) {
        case RunsOut _, Hidden _ -> NeverEmpty.RULE;
        case TooFewAddresses _ -> MinAddresses.RULE;
        case TooManyRemoved _ -> MaxRemoval.RULE;
        case RemovedTooFast _ -> Velocity.RULE;
        case TooManyChanged _, OverBudget _ -> MaxEndpointsChanged.RULE;
        case StageFull _, LargerThanStage _, RollOutAborted _ -> RollOutPolicy.RULE;
        case TtlOutOfRange _ -> TtlInRange.RULE;
        case OneFamily _ -> Families.RULE;
        case AddressNotAllowed _ -> AllowedNetworks.RULE;
      };
    }

    /// The endpoint has `live` of these things, and would have none.
    @Stored(1)
    record RunsOut(Essential thing, int live) implements Violation {}

    /// A new delegation or DNAME at `by` would hide the endpoint.
    @Stored(2)
    record Hidden(DomainName by) implements Violation {}

    @Stored(3)
    record TooFewAddresses(int least, int left, int live) implements Violation {}

    @Stored(4)
    record TooManyRemoved(int percent, int removed, int live) implements Violation {}

    /// Both `removed` and `total` include the addresses that were removed earlier in the window.
    @Stored(5)
    record RemovedTooFast(int percent, Duration window, int removed, int total, int removedEarlier)
        implements Violation {
      /// Whether the change would pass once the earlier removals have left the window.
      public boolean fitsLater() {
        return !Percent.exceeds(removed - removedEarlier, total - removedEarlier, percent);
      }
    }

    /// @param floor the zone's floor of its share, if it sets one
    @Stored(6)
    record TooManyChanged(
        int percent, int endpoints, int answering, @Since(Feature.CHANGE_FLOOR) OptionalInt floor)
        implements Violation {
      public TooManyChanged(int percent, int endpoints, int answering) {
        this(percent, endpoints, answering, OptionalInt.empty());
      }
    }

    /// The zone's budget has no headroom for `endpoints` more changes before `fitsAt`.
    ///
    /// @param spent the changes within the window so far
    /// @param floor the zone's floor of its share, if it sets one
    @Stored(10)
    record OverBudget(
        int percent,
        Duration window,
        int endpoints,
        int spent,
        int answering,
        Instant fitsAt,
        @Since(Feature.CHANGE_FLOOR) OptionalInt floor)
        implements Violation {
      public OverBudget(
          int percent, Duration window, int endpoints, int spent, int answering, Instant fitsAt) {
        this(percent, window, endpoints, spent, answering, fitsAt, OptionalInt.empty());
      }
    }

    /// The stage of the zone's rollout has no headroom for the change until its gate passes.
    ///
    /// @param stage counted from 1
    /// @param changed the changes since the gate last passed
    @Stored(20)
    record StageFull(int stage, int stages, int room, int changed) implements Violation {}

    /// An atomic change has more endpoints than fit into the stage.
    @Stored(21)
    record LargerThanStage(int stage, int room, int endpoints) implements Violation {}

    /// The zone holds all plans, because its last rollout was aborted.
    @Stored(22)
    record RollOutAborted(long rollout) implements Violation {}

    @Stored(7)
    record TtlOutOfRange(int minSeconds, int maxSeconds, RecordType type, int ttlSeconds)
        implements Violation {}

    @Stored(8)
    record OneFamily(RecordType type) implements Violation {}

    @Stored(9)
    record AddressNotAllowed(String address, List<Network> allowed) implements Violation {}
  }

  /// The things that [NeverEmpty] does not let run out.
  enum Essential {
    ADDRESS("address"),
    NAME_SERVER("name server"),
    ANSWER("answer"),
    DNAME("DNAME");

    private final String words;

    Essential(String words) {
      this.words = words;
    }

    public String words() {
      return words;
    }
  }
}
