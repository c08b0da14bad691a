package dev.holdfast.protocol.state;

import dev.holdfast.collection.RecentValues;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.Digest;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/// The replies to requests with an id, so that a repeated request gets its first reply and is not
/// carried out twice. Bounded by [Limits#REMEMBERED_REQUESTS] and [Limits#REQUEST_MEMORY]. A
/// repetition of an older request is refused: its id contains its time ([#remembersSince]) or is in
/// `spent`.
///
/// @param bySequence in the order they were remembered, which is the order they are forgotten in
/// @param entriesById the same entries
/// @param nextSequence the place of the next one
/// @param spent ids whose replies are forgotten
public record RequestTable(
    RecentValues<Entry> bySequence,
    SortedTable<String, Entry> entriesById,
    long nextSequence,
    ForgottenRequestIds spent) {

  /// How many expired entries one step forgets at most: more than it adds, so the table drains.
  private static final int FORGOTTEN_PER_STEP = 4;

  /// A margin for the replies that may be added, and so push older ones out, while a request
  /// travels to the log.
  private static final int IN_FLIGHT_MARGIN = Limits.REMEMBERED_REQUESTS / 10;

  public static final RequestTable EMPTY =
      new RequestTable(RecentValues.empty(), SortedTable.empty(), 0, ForgottenRequestIds.NONE);

  /// @param body digest of the command that had this id
  public record Entry(String id, Digest body, Instant at, Reply reply) {}

  /// Builds a table from its stored entries.
  ///
  /// @param next the sequence that follows the last entry
  public static RequestTable of(
      Collection<Entry> oldestFirst, long next, ForgottenRequestIds spent) {
    RequestTable table =
        new RequestTable(
            RecentValues.empty(), SortedTable.empty(), next - oldestFirst.size(), spent);
    for (Entry entry : oldestFirst) {
      table = table.with(entry);
    }
    return table;
  }

  /// What was replied to the request of this id, if it is remembered.
  public Optional<Entry> find(String id) {
    return Optional.ofNullable(entriesById.get(id));
  }

  /// Replies given before this are forgotten, and none given later; absent while none ever was.
  ///
  /// @param now where nothing is remembered any more
  public Optional<Instant> forgottenBefore(Instant now) {
    if (bySequence.size() == nextSequence) {
      return Optional.empty();
    }
    return Optional.of(bySequence.isEmpty() ? now : oldest().at());
  }

  /// Whether the table would have the reply to a request that was first sent at `then`, had it been
  /// carried out, and would keep that reply until a repetition that arrives now is applied.
  public boolean remembersSince(Instant then, Instant now) {
    if (bySequence.size() == nextSequence) {
      return true;
    }
    int soonForgotten =
        Math.max(0, bySequence.size() + IN_FLIGHT_MARGIN - Limits.REMEMBERED_REQUESTS);
    return !bySequence.isEmpty()
        && bySequence.get(bySequence.firstPlace() + soonForgotten).at().isBefore(then)
        && then.isAfter(now.minus(Limits.REQUEST_MEMORY));
  }

  /// Adds a reply, and drops replies that are too old or too many at `now`.
  ///
  /// @param keepsIds whether the ids of dropped replies are added to `spent`
  public RequestTable remember(Request.Key key, Reply reply, Instant now, boolean keepsIds) {
    return with(new Entry(key.id(), key.body(), now, reply)).forget(now, keepsIds);
  }

  private RequestTable with(Entry entry) {
    return new RequestTable(
        bySequence.plus(nextSequence, entry),
        entriesById.plus(entry.id(), entry),
        nextSequence + 1,
        spent);
  }

  private RequestTable forget(Instant now, boolean keepsIds) {
    RequestTable table = this;
    for (int i = 0; i < FORGOTTEN_PER_STEP && table.mayForgetOldest(now); i++) {
      String id = table.oldest().id();
      table =
          new RequestTable(
              table.bySequence.withoutFirst(),
              table.entriesById.minus(id),
              table.nextSequence,
              keepsIds ? table.spent.with(id) : table.spent);
    }
    return table;
  }

  private Entry oldest() {
    return bySequence.get(bySequence.firstPlace());
  }

  private boolean mayForgetOldest(Instant now) {
    return bySequence.size() > Limits.REMEMBERED_REQUESTS
        || (!bySequence.isEmpty() && !oldest().at().plus(Limits.REQUEST_MEMORY).isAfter(now));
  }
}
