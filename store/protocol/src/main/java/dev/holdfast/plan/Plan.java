package dev.holdfast.plan;

import dev.holdfast.endpoint.Change;
import dev.holdfast.record.Digest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// A plan in one of the three stages of its life.
public sealed interface Plan {

  /// The number drawn when planning started; orders plans for ever.
  long generation();

  /// Who opened the plan, when, and why.
  Change opened();

  /// The origin with which it was opened, if any.
  Optional<PlanOrigin> stated();

  /// Where its contents come from.
  default PlanOrigin origin() {
    return PlanOrigin.of(stated(), opened());
  }

  /// Whether the plan goes live only as a whole.
  default boolean isAtomic() {
    return stated().flatMap(PlanOrigin::atomicity).isPresent();
  }

  default boolean is(Atomicity status) {
    return stated().flatMap(PlanOrigin::atomicity).filter(status::equals).isPresent();
  }

  /// The digest of its contents: final once sealed, and kept after cleanup.
  Digest digest();

  /// What its contents take: see [PlanContents#octets].
  long octets();

  /// What is left of it once cleanup has taken its contents.
  default Cleaned cleanedBy(Change by) {
    return new Cleaned(generation(), opened(), by, Optional.empty(), digest(), stated());
  }

  /// A plan being written.
  ///
  /// @param chunks how many chunks have been staged; the next one's index
  /// @param stagedAt when the last one was; when the plan was opened where there is none
  record Open(
      long generation,
      Change opened,
      int chunks,
      Instant stagedAt,
      PlanContents contents,
      Optional<PlanOrigin> stated)
      implements Plan {

    /// Whether nothing was added for at least `time`.
    public boolean isIdle(Instant now, Duration time) {
      return !stagedAt.plus(time).isAfter(now);
    }

    @Override
    public Digest digest() {
      return contents.digest();
    }

    @Override
    public long octets() {
      return contents.octets();
    }
  }

  /// A complete, immutable plan.
  record Sealed(
      long generation,
      Change opened,
      Change sealed,
      PlanContents contents,
      Optional<PlanOrigin> stated)
      implements Plan {

    public Sealed with(Atomicity status) {
      return new Sealed(generation, opened, sealed, contents, Optional.of(origin().with(status)));
    }

    public boolean statesDefinitions() {
      return stated.isPresent() && stated.get().statesDefinitions();
    }

    /// Whether a planner or the submission of a source has made it, which states all that its files
    /// want, and leaves health to the store.
    public boolean isOfDefiningPlanner() {
      return statesDefinitions() && origin().followsFiles();
    }

    /// Whether the plan claims to follow health checks. The store checks that claim name by name.
    public boolean isOfHealth() {
      return states(PlanOrigin.Source.HEALTH) && !statesDefinitions();
    }

    public boolean states(PlanOrigin.Source source) {
      return stated.filter(origin -> origin.source() == source).isPresent();
    }

    @Override
    public Digest digest() {
      return contents.digest();
    }

    @Override
    public long octets() {
      return contents.octets();
    }
  }

  /// What is left of a plan after cleanup.
  ///
  /// @param sealedAt absent where the plan was never sealed, or cleaned before format version 3
  record Cleaned(
      long generation,
      Change opened,
      Change cleaned,
      Optional<Instant> sealedAt,
      Digest digest,
      Optional<PlanOrigin> stated)
      implements Plan {

    @Override
    public long octets() {
      return 0;
    }
  }
}
