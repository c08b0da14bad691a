package dev.holdfast.endpoint;

import java.util.List;
import java.util.Optional;

/// One owner name's live contents and the contents before them, newest first.
///
/// An endpoint whose contents are empty has been retired. It stays in its zone, because its
/// generation must outlive its records: a late plan is older than the retirement too. See
/// [dev.holdfast.protocol.write.DeletedNames] for when it is forgotten.
///
/// @param removals see [Removals]
public record Endpoint(
    Live live, List<Live> history, Removals removals, Provenance provenance, Pools pools) {

  public Endpoint {
    history = List.copyOf(history);
  }

  /// An endpoint without pools.
  public Endpoint(Live live, List<Live> history, Removals removals, Provenance provenance) {
    this(live, history, removals, provenance, Pools.NONE);
  }

  /// An endpoint that has had no contents before.
  public static Endpoint first(Live live) {
    return new Endpoint(live, List.of(), Removals.NONE, Provenance.UNKNOWN, Pools.NONE);
  }

  /// This endpoint with `next` live. Every write passes here, and the fence is checked here.
  ///
  /// @param historyLimit how many earlier contents to keep
  /// @throws IllegalStateException if `next` is not newer than what is live: a broken invariant of
  ///   the store, since a command that asks for this is refused before
  public Endpoint enact(Live next, int historyLimit) {
    requireNewer(next.generation());
    return new Endpoint(next, past(historyLimit), removals, provenance, pools);
  }

  /// This endpoint with the same contents under a newer generation. Nothing changed, so history,
  /// author and time stay.
  public Endpoint keep(long generation) {
    requireNewer(generation);
    return new Endpoint(
        new Live(generation, live.contents(), live.change()), history, removals, provenance, pools);
  }

  private void requireNewer(long generation) {
    if (generation <= live.generation()) {
      throw new IllegalStateException(
          "generation %d would replace generation %d".formatted(generation, live.generation()));
    }
  }

  private List<Live> past(int limit) {
    if (limit == 0) {
      return List.of();
    }
    Live[] past = new Live[Math.min(history.size() + 1, limit)];
    past[0] = live;
    for (int i = 1; i < past.length; i++) {
      past[i] = history.get(i - 1);
    }
    return List.of(past);
  }

  public Endpoint with(Removals counted) {
    return counted.equals(removals)
        ? this
        : new Endpoint(live, history, counted, provenance, pools);
  }

  public Endpoint with(Provenance changed) {
    return changed == provenance ? this : new Endpoint(live, history, removals, changed, pools);
  }

  public Endpoint with(Pools changed) {
    return changed.equals(pools)
        ? this
        : new Endpoint(live, history, removals, provenance, changed);
  }

  public boolean isRetired() {
    return live.contents().isEmpty();
  }

  /// The contents that were live before the present ones, if any.
  public Optional<Live> previous() {
    return history.stream().findFirst();
  }

  /// The newest earlier contents that differ from the present ones, if any.
  public Optional<Live> previousOther() {
    return history.stream().filter(past -> !past.contents().equals(live.contents())).findFirst();
  }

  /// The contents of `generation` if they are live or still in the history.
  public Optional<Live> at(long generation) {
    if (live.generation() == generation) {
      return Optional.of(live);
    }
    // Newest first: behind an older one there is none.
    for (Live past : history) {
      if (past.generation() <= generation) {
        return past.generation() == generation ? Optional.of(past) : Optional.empty();
      }
    }
    return Optional.empty();
  }
}
