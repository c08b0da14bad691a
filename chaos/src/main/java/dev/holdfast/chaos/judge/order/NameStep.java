package dev.holdfast.chaos.judge.order;

import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.RequestedChange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/// The effect of an operation at one name.
sealed interface NameStep {

  /// The register afterwards; empty if the operation is impossible here.
  Optional<Register> from(Register before);

  /// A linearizable read.
  record Saw(Endpoint endpoint) implements NameStep {

    @Override
    public Optional<Register> from(Register before) {
      return before.canBe(endpoint.generation()) && before.sets().equals(endpoint.sets())
          ? Optional.of(before.at(endpoint.generation()))
          : Optional.empty();
    }
  }

  /// A put or a delete that was applied.
  ///
  /// @param requestedChanges for this name, preconditions included
  /// @param generation it received; empty if no response arrived, 0 if it changed nothing
  record Wrote(List<RequestedChange> requestedChanges, OptionalLong generation)
      implements NameStep {

    @Override
    public Optional<Register> from(Register before) {
      Optional<Register> met = met(before, requestedChanges);
      if (met.isEmpty()) {
        return Optional.empty();
      }
      SortedMap<String, String> after = applied(met.get().sets(), requestedChanges);
      boolean puts = requestedChanges.stream().anyMatch(RequestedChange.Put.class::isInstance);
      if (!puts && after.equals(met.get().sets())) {
        return met;
      }
      if (generation.isEmpty()) {
        return Optional.of(met.get().withSets(after));
      }
      return generation.getAsLong() > met.get().generation()
          ? Optional.of(met.get().with(generation.getAsLong(), after))
          : Optional.empty();
    }
  }

  /// A put or a delete whose precondition for this name did not hold.
  record WasUnmet(List<RequestedChange> requestedChanges) implements NameStep {

    @Override
    public Optional<Register> from(Register before) {
      boolean mayBeUnmet =
          requestedChanges.stream()
              .anyMatch(requestedChange ->
                  switch (requestedChange) {
                    case RequestedChange.ExpectGeneration expected ->
                        !before.exact()
                            || before.generation() != expected.generation()
                            || before.sets().isEmpty();
                    case RequestedChange.ExpectPresent expected ->
                        before.sets().isEmpty() == expected.present();
                    case RequestedChange.Put _,
                        RequestedChange.Delete _,
                        RequestedChange.Enact _,
                        RequestedChange.Other _,
                        RequestedChange.OthersIn _ ->
                        false;
                  });
      return mayBeUnmet ? Optional.of(before) : Optional.empty();
    }
  }

  /// An enactment of a plan that is live here afterwards, by it or already before.
  record Enacted(long generation, SortedMap<String, String> sets) implements NameStep {

    @Override
    public Optional<Register> from(Register before) {
      if (before.exact() && before.generation() == generation) {
        return before.sets().equals(sets) ? Optional.of(before) : Optional.empty();
      }
      return generation > before.generation()
          ? Optional.of(before.with(generation, sets))
          : Optional.empty();
    }
  }

  /// An enactment of a plan that was older than the live one.
  record WasLate(long generation) implements NameStep {

    @Override
    public Optional<Register> from(Register before) {
      if (before.exact()) {
        return before.generation() > generation ? Optional.of(before) : Optional.empty();
      }
      return Optional.of(
          new Register(Math.max(before.generation(), generation), false, before.sets()));
    }
  }

  /// The register with what the preconditions show of its generation, if they can hold in it.
  private static Optional<Register> met(Register before, List<RequestedChange> requestedChanges) {
    Register register = before;
    for (RequestedChange requestedChange : requestedChanges) {
      switch (requestedChange) {
        case RequestedChange.ExpectGeneration expected -> {
          if (!register.canBe(expected.generation()) || register.sets().isEmpty()) {
            return Optional.empty();
          }
          register = register.at(expected.generation());
        }
        case RequestedChange.ExpectPresent expected -> {
          if (register.sets().isEmpty() == expected.present()) {
            return Optional.empty();
          }
        }
        case RequestedChange.Put _,
            RequestedChange.Delete _,
            RequestedChange.Enact _,
            RequestedChange.Other _,
            RequestedChange.OthersIn _ -> {}
      }
    }
    return Optional.of(register);
  }

  private static SortedMap<String, String> applied(
      SortedMap<String, String> before, List<RequestedChange> requestedChanges) {
    SortedMap<String, String> after = new TreeMap<>(before);
    for (RequestedChange requestedChange : requestedChanges) {
      switch (requestedChange) {
        case RequestedChange.Put put -> after.put(put.type(), put.set());
        case RequestedChange.Delete delete when delete.type().isEmpty() -> after.clear();
        case RequestedChange.Delete delete -> after.remove(delete.type());
        case RequestedChange.Enact _, RequestedChange.Other _, RequestedChange.OthersIn _ -> {}
        case RequestedChange.ExpectGeneration _, RequestedChange.ExpectPresent _ -> {}
      }
    }
    return after;
  }
}
