package dev.holdfast.endpoint;

import dev.holdfast.wanted.Pools;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One owner name's live contents and the contents before them, newest first.
///
/// An endpoint whose contents are empty has been retired. It stays in its zone, because its
/// generation must outlive its records: a late plan is older than the retirement too. See
/// [dev.holdfast.protocol.write.DeletedNames] for when it is forgotten.
///
/// @param removals see [Removals]
public record Endpoint(
    Live live,
    List<Live> history,
    Removals removals,
    Provenance provenance,
    Pools pools,
    BudgetCharges charges) {

  public Endpoint {
    history = List.copyOf(history);
  }

  /// An endpoint without pools.
  public Endpoint(Live live, List<Live> history, Removals removals, Provenance provenance) {
    this(live, history, removals, provenance, Pools.NONE, BudgetCharges.NONE);
  }

  /// An endpoint that has had no contents before.
  public static Endpoint first(Live live) {
    return new Endpoint(live, List.of(), Removals.NONE, Provenance.UNKNOWN);
  }

  /// This endpoint with `next` live. Every write passes here, and the fence is checked here.
  ///
  /// @param historyLimit how many earlier contents to keep
  /// @throws IllegalStateException if `next` is not newer than what is live: a broken invariant of
  ///   the store, since a command that asks for this is refused before
  public Endpoint enact(Live next, int historyLimit) {
    requireNewer(next.generation(), live.generation());
    if (!next.change().isRefresh()) {
      requireNewer(next.fence(), live.fence());
    }
    return new Endpoint(next, past(historyLimit), removals, provenance, pools, charges);
  }

  /// This endpoint with the same contents under a newer generation. Nothing changed, so history,
  /// author and time stay.
  public Endpoint keep(long generation) {
    requireNewer(generation, live.fence());
    boolean isNewest = generation > live.generation();
    return with(
        new Live(
            isNewest ? generation : live.generation(),
            live.contents(),
            live.change(),
            live.basis().withFence(isNewest ? 0 : generation)));
  }

  public Endpoint with(Basis basis) {
    return with(new Live(live.generation(), live.contents(), live.change(), basis));
  }

  private Endpoint with(Live restated) {
    return new Endpoint(restated, history, removals, provenance, pools, charges);
  }

  private static void requireNewer(long generation, long replaced) {
    if (generation <= replaced) {
      throw new IllegalStateException(
          "generation %d would replace generation %d".formatted(generation, replaced));
    }
  }

  private List<Live> past(int limit) {
    if (limit == 0) {
      return List.of();
    }
    List<Live> past = new ArrayList<>(history.size() + 1);
    past.add(live);
    past.addAll(history);
    while (past.size() > limit) {
      past.remove(leastNeeded(past, limit));
    }
    return past;
  }

  /// The oldest entry goes first, but edits keep half of the entries. Otherwise a flapping backend
  /// would push out everything that a rollback could restore.
  private static int leastNeeded(List<Live> past, int limit) {
    int oldest = past.size() - 1;
    int oldestRefresh = oldest;
    int edits = 0;
    for (int i = 0; i <= oldest; i++) {
      if (past.get(i).change().isRefresh()) {
        oldestRefresh = i;
      } else if (++edits > Math.max(2, limit / 2)) {
        return oldest;
      }
    }
    return oldestRefresh;
  }

  /// This endpoint with its edits and only the newest `most` failovers in its history.
  public Endpoint keepingFailOvers(int most) {
    List<Live> kept = new ArrayList<>(history.size());
    int failOvers = 0;
    for (Live past : history) {
      if (!past.change().isRefresh() || ++failOvers <= most) {
        kept.add(past);
      }
    }
    return failOvers <= most
        ? this
        : new Endpoint(live, kept, removals, provenance, pools, charges);
  }

  /// The entry that brought what is wanted; the live one if the history no longer has it.
  public Live lastEdit() {
    return live.change().isRefresh()
        ? history.stream().filter(past -> !past.change().isRefresh()).findFirst().orElse(live)
        : live;
  }

  public Endpoint with(Removals counted) {
    return counted.equals(removals)
        ? this
        : new Endpoint(live, history, counted, provenance, pools, charges);
  }

  public Endpoint with(Provenance changed) {
    return changed == provenance
        ? this
        : new Endpoint(live, history, removals, changed, pools, charges);
  }

  public Endpoint with(Pools changed) {
    return changed.equals(pools)
        ? this
        : new Endpoint(live, history, removals, provenance, changed, charges);
  }

  public Endpoint with(BudgetCharges changed) {
    return new Endpoint(
        live,
        history,
        removals,
        provenance,
        pools,
        changed.isEmpty() ? BudgetCharges.NONE : changed);
  }

  public boolean isRetired() {
    return live.contents().isEmpty();
  }

  /// The contents that were live before the present ones, if any.
  public Optional<Live> previous() {
    return history.stream().findFirst();
  }

  /// The last answer from the time when something else was wanted, if any.
  public Optional<Live> previousOther() {
    return history.stream().filter(past -> !past.wanted().isSameAs(live.wanted())).findFirst();
  }

  /// The contents of `generation` if they are live or still in the history.
  public Optional<Live> at(long generation) {
    if (live.generation() == generation || live.fence() == generation) {
      return Optional.of(live);
    }

    for (Live past : history) {
      if (past.generation() == generation || past.fence() == generation) {
        return Optional.of(past);
      }
    }
    return Optional.empty();
  }

  /// The contents that `generation` has brought, even if a later plan has restated them.
  public Optional<Live> editedIn(long generation) {
    return Stream.concat(Stream.of(live), history.stream())
        .filter(it -> generation > 0 && it.change().generation() == generation)
        .findFirst();
  }
}
