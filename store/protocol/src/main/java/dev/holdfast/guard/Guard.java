package dev.holdfast.guard;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordType;
import dev.holdfast.record.Stored;
import dev.holdfast.rollout.RollOutPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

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
  /// Refusals store these records, and the API shows their names and fields. Before format 6 the
  /// store keeps [#limit] and [#figure] instead, so the wording of those must never change.
  sealed interface Violation {

    /// The name of the guard.
    String rule();

    /// What the guard allows, such as `at least 1 address`.
    String limit();

    /// What the change would do instead.
    String figure();

    /// The endpoint has `live` of these things, and would have none.
    @Stored(1)
    record RunsOut(Essential thing, int live) implements Violation {
      @Override
      public String rule() {
        return NeverEmpty.RULE;
      }

      @Override
      public String limit() {
        return "at least 1 " + thing.words();
      }

      @Override
      public String figure() {
        return "0 would be left of " + live + " now live";
      }
    }

    /// A new delegation or DNAME at `by` would hide the endpoint.
    @Stored(2)
    record Hidden(DomainName by) implements Violation {
      @Override
      public String rule() {
        return NeverEmpty.RULE;
      }

      @Override
      public String limit() {
        return "no new delegation or DNAME that hides it";
      }

      @Override
      public String figure() {
        return "one at " + by;
      }
    }

    @Stored(3)
    record TooFewAddresses(int least, int left, int live) implements Violation {
      @Override
      public String rule() {
        return MinAddresses.RULE;
      }

      @Override
      public String limit() {
        return MinAddresses.limit(least);
      }

      @Override
      public String figure() {
        return left + ", " + live + " now";
      }
    }

    @Stored(4)
    record TooManyRemoved(int percent, int removed, int live) implements Violation {
      @Override
      public String rule() {
        return MaxRemoval.RULE;
      }

      @Override
      public String limit() {
        return "at most " + percent + " % of the addresses removed in one change";
      }

      @Override
      public String figure() {
        return removed + " of " + live;
      }
    }

    /// Both `removed` and `total` include the addresses that were removed earlier in the window.
    @Stored(5)
    record RemovedTooFast(int percent, Duration window, int removed, int total, int removedEarlier)
        implements Violation {
      /// Whether the change would pass once the earlier removals have left the window.
      public boolean fitsLater() {
        return !Percent.exceeds(removed - removedEarlier, total - removedEarlier, percent);
      }

      @Override
      public String rule() {
        return Velocity.RULE;
      }

      @Override
      public String limit() {
        return "at most "
            + percent
            + " % of the addresses removed within "
            + DurationText.text(window);
      }

      @Override
      public String figure() {
        return removed + " of " + total + ", " + removedEarlier + " of them before this change";
      }
    }

    @Stored(6)
    record TooManyChanged(int percent, int endpoints, int answering) implements Violation {
      @Override
      public String rule() {
        return MaxEndpointsChanged.RULE;
      }

      @Override
      public String limit() {
        return "at most " + percent + " % of the zone's endpoints changed at once";
      }

      @Override
      public String figure() {
        return endpoints + " of " + answering;
      }
    }

    /// The zone's budget has no room for `endpoints` more changes before `fitsAt`.
    ///
    /// @param spent the changes within the window so far
    @Stored(10)
    record OverBudget(
        int percent, Duration window, int endpoints, int spent, int answering, Instant fitsAt)
        implements Violation {
      @Override
      public String rule() {
        return MaxEndpointsChanged.RULE;
      }

      @Override
      public String limit() {
        return "at most %d %% of the zone's endpoints changed within %s"
            .formatted(percent, DurationText.text(window));
      }

      @Override
      public String figure() {
        return "%d of %d, %d of them before this change"
            .formatted(spent + endpoints, answering, spent);
      }
    }

    /// The stage of the zone's roll-out has no room for the change until its gate passes.
    ///
    /// @param stage counted from 1
    /// @param changed the changes since the gate last passed
    @Stored(20)
    record StageFull(int stage, int stages, int room, int changed) implements Violation {
      @Override
      public String rule() {
        return RollOutPolicy.RULE;
      }

      @Override
      public String limit() {
        return "at most %d endpoints changed in stage %d of %d".formatted(room, stage, stages);
      }

      @Override
      public String figure() {
        return changed + " before this change";
      }
    }

    /// An atomic change has more endpoints than fit into the stage.
    @Stored(21)
    record LargerThanStage(int stage, int room, int endpoints) implements Violation {
      @Override
      public String rule() {
        return RollOutPolicy.RULE;
      }

      @Override
      public String limit() {
        return "at most %d endpoints changed in stage %d".formatted(room, stage);
      }

      @Override
      public String figure() {
        return endpoints + " in one step";
      }
    }

    /// The zone holds all plans, because its last roll-out was aborted.
    @Stored(22)
    record RollOutAborted(long rollout) implements Violation {
      @Override
      public String rule() {
        return RollOutPolicy.RULE;
      }

      @Override
      public String limit() {
        return "no aborted roll-out";
      }

      @Override
      public String figure() {
        return "roll-out " + rollout;
      }
    }

    @Stored(7)
    record TtlOutOfRange(int minSeconds, int maxSeconds, RecordType type, int ttlSeconds)
        implements Violation {
      @Override
      public String rule() {
        return TtlInRange.RULE;
      }

      @Override
      public String limit() {
        return "TTLs of " + minSeconds + " to " + maxSeconds + " seconds";
      }

      @Override
      public String figure() {
        return type + " with " + ttlSeconds + " seconds";
      }
    }

    @Stored(8)
    record OneFamily(RecordType type) implements Violation {
      @Override
      public String rule() {
        return Families.RULE;
      }

      @Override
      public String limit() {
        return "both A and AAAA";
      }

      @Override
      public String figure() {
        return type + " alone";
      }
    }

    @Stored(9)
    record AddressNotAllowed(String address, List<Network> allowed) implements Violation {
      @Override
      public String rule() {
        return AllowedNetworks.RULE;
      }

      @Override
      public String limit() {
        return "addresses in "
            + allowed.stream().map(Network::toString).collect(Collectors.joining(", "));
      }

      @Override
      public String figure() {
        return address;
      }
    }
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
