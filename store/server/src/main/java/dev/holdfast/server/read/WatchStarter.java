package dev.holdfast.server.read;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Field;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.server.call.ResponseStream;
import dev.holdfast.server.watch.Change;
import dev.holdfast.server.watch.NextChange;
import dev.holdfast.server.watch.RecentChanges;
import dev.holdfast.server.watch.WatchCursor;
import dev.holdfast.server.watch.WatchRegistry;
import dev.holdfast.server.watch.WatchTarget;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.ReadOptions;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Starts watches of record sets and plans, and sends their events.
public final class WatchStarter {

  private final Replica replica;
  private final Reads reads;
  private final RecentChanges changes;
  private final WatchRegistry watches;
  private final Duration bookmarkInterval;

  /// @param bookmarkInterval how long a watch may send nothing before it sends its position
  public WatchStarter(
      Replica replica,
      Reads reads,
      RecentChanges changes,
      WatchRegistry watches,
      Duration bookmarkInterval) {
    this.replica = replica;
    this.reads = reads;
    this.changes = changes;
    this.watches = watches;
    this.bookmarkInterval = bookmarkInterval;
  }

  /// Makes the messages of a watch.
  public interface EventMessages<R> {

    /// @throws io.grpc.StatusRuntimeException if the watched object does not exist
    void check(State state);

    /// The targets whose changes wake the watch.
    Set<WatchTarget> interests();

    /// The current contents, sent before any change.
    Iterator<R> current(State state);

    /// The messages for a change; none if the watch does not select it.
    Iterator<R> change(Change change);

    /// A message that says that all changes up to and including `revision` have been sent.
    R bookmark(long revision);
  }

  /// The position where a watch begins.
  public sealed interface Beginning {
    record After(long revision) implements Beginning {}

    record Now() implements Beginning {}

    record Current() implements Beginning {}

    static Beginning of(boolean hasRevision, long revision, boolean currentFirst) {
      if (hasRevision && currentFirst) {
        throw Field.of("current_first")
            .invalid("cannot be set together with after_revision; set one of them");
      }
      if (hasRevision && revision < 0) {
        throw Field.of("after_revision").invalid("is above the highest possible revision");
      }
      if (hasRevision) {
        return new After(revision);
      }
      return currentFirst ? new Current() : new Now();
    }
  }

  public <R> void start(
      String method,
      Beginning beginning,
      ReadOptions read,
      EventMessages<R> events,
      StreamObserver<R> observer) {
    long gaps = changes.gaps();
    State state = stateAt(beginning, read);
    events.check(state);
    long from =
        switch (beginning) {
          case Beginning.After(long revision) -> revision;
          case Beginning.Now(), Beginning.Current() -> state.revision();
        };
    boolean currentFirst = beginning instanceof Beginning.Current;
    // Objects captured here live as long as the watch, which can be months. So the watch reads the
    // state again, which is at least as new, instead of keeping this one.
    ResponseStream.start(
        method,
        observer,
        out -> {
          var watching =
              new WatchStream<>(replica::standing, changes, gaps, events, pace(read), out);
          watching.follow(
              currentFirst ? watching.sendCurrent(replica.applied().state()) : from, watches);
        });
  }

  /// The state at which a watch begins. A watch that resumes after a revision needs only that
  /// revision, so a local read is enough. Any other watch needs a state as fresh as its read
  /// options demand.
  private State stateAt(Beginning beginning, ReadOptions read) {
    return switch (beginning) {
      case Beginning.After _ ->
          reads.at(read.toBuilder().setConsistency(Consistency.CONSISTENCY_LOCAL).build()).state();
      case Beginning.Now(), Beginning.Current() -> reads.at(read).state();
    };
  }

  private WatchStream.Pace pace(ReadOptions read) {
    return new WatchStream.Pace(
        bookmarkInterval,
        read.getConsistency() == Consistency.CONSISTENCY_LOCAL
            ? Optional.empty()
            : Optional.of(Limits.BOOKMARK_INTERVAL));
  }

  /// One watch: sends the changes it selects, in order of revision, at the receiver's speed. It
  /// fails with a reason rather than skip one.
  private static final class WatchStream<R> {

    private static final Duration RETRY_AFTER = Duration.ofMillis(200);

    /// @param bookmarks how long a watch may send nothing before it sends its position
    /// @param outOfTouch how long after the last contact with a leader the node still sends
    ///   positions
    record Pace(Duration bookmarks, Optional<Duration> outOfTouch) {}

    private final Supplier<ReplicaStatus> replicaStatus;
    private final RecentChanges changes;
    private final long gaps;
    private final WatchStarter.EventMessages<R> events;
    private final Pace pace;
    private final ResponseStream<R> out;
    private long bookmarkDueNanos;

    /// @param gaps the number of gaps in `changes` when the watch began
    WatchStream(
        Supplier<ReplicaStatus> replicaStatus,
        RecentChanges changes,
        long gaps,
        WatchStarter.EventMessages<R> events,
        Pace pace,
        ResponseStream<R> out) {
      this.replicaStatus = replicaStatus;
      this.changes = changes;
      this.gaps = gaps;
      this.events = events;
      this.pace = pace;
      this.out = out;
    }

    /// Sends the contents of `state` and returns its revision.
    long sendCurrent(State state) {
      sendAll(events.current(state));
      return state.revision();
    }

    /// Sends every change after `from` until the receiver leaves.
    void follow(long from, WatchRegistry watches) {
      try (WatchCursor cursor = watches.follow(from, events.interests())) {
        long revision = from;
        boolean open = changes.hasForgotten(from) || send(events.bookmark(from));
        while (open) {
          switch (cursor.next(Duration.ofNanos(untilBookmark()))) {
            case NextChange.Next(Change change) -> {
              revision = change.revision();
              open = sendAll(events.change(change));
            }
            case NextChange.Nothing(long upTo) -> revision = upTo;
            case NextChange.Forgotten(long oldest) -> throw forgotten(revision, oldest);
            case NextChange.Closed() -> throw closed(revision);
          }
          if (open && untilBookmark() == 0) {
            checkTouch(revision);
            open = send(events.bookmark(revision));
          }
        }
      }
    }

    /// A bookmark confirms that no change was missed, which a node that is cut off cannot know.
    private void checkTouch(long revision) {
      ReplicaStatus now = replicaStatus.get();
      if (pace.outOfTouch()
          .filter(longest -> now.sinceLeader().compareTo(longest) > 0)
          .isPresent()) {
        throw new Failure.Unavailable(
                "Node %s has had no contact with a leader for %d s; resume after revision %d at another node, or locally"
                    .formatted(now.node(), now.sinceLeader().toSeconds(), revision),
                RETRY_AFTER)
            .toException();
      }
    }

    /// @return whether the receiver is still there
    private boolean sendAll(Iterator<R> messages) {
      boolean open = out.isOpen();
      while (open && messages.hasNext()) {
        open = send(messages.next());
      }
      return open;
    }

    private boolean send(R message) {
      boolean open = out.send(message);
      bookmarkDueNanos = System.nanoTime() + pace.bookmarks().toNanos();
      return open;
    }

    private long untilBookmark() {
      return Math.max(0, bookmarkDueNanos - System.nanoTime());
    }

    /// The failure for a position that this node no longer has. If a snapshot made the node skip
    /// the changes, another node may still have them. Otherwise the receiver was too slow, or
    /// resumed too late.
    private StatusRuntimeException forgotten(long revision, long oldest) {
      return changes.gaps() == gaps
          ? new Failure.HistoryGone(revision, oldest).toException()
          : new Failure.Unavailable(
                  "Node %s installed a snapshot and lacks the changes after revision %d; resume after it"
                          .formatted(replicaStatus.get().node(), revision)
                      + " at another node",
                  RETRY_AFTER)
              .toException();
    }

    private StatusRuntimeException closed(long revision) {
      return new Failure.Unavailable(
              "Node %s is being shut down; resume after revision %d at another"
                  .formatted(replicaStatus.get().node(), revision),
              RETRY_AFTER)
          .toException();
    }
  }
}
