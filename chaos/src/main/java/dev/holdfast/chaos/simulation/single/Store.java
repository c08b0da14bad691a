package dev.holdfast.chaos.simulation.single;

import dev.holdfast.chaos.simulation.actor.StoreCalls;
import dev.holdfast.chaos.simulation.follower.FollowersAgree;
import dev.holdfast.chaos.simulation.judge.CommandListener;
import dev.holdfast.chaos.simulation.judge.SnapshotsAgree;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.Restoration;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.NameCondition;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The state machine with a single copy of the state, and the leader's index of answers.
///
/// Every command passes the judges of the simulation. A sample of the commands then passes
/// [SnapshotsAgree] and [FollowersAgree].
public final class Store {

  private static final String REASON = "simulated";

  private final InstantSource clock;
  private final List<CommandListener> listeners = new ArrayList<>();
  private final SnapshotsAgree snapshots = new SnapshotsAgree();
  private final Runnable onSnapshotCopy;
  private final FollowersAgree followers;
  private AnswerIndex index = new AnswerIndex();
  private State state;

  Store(State first, InstantSource clock, Runnable onSnapshotCopy, FollowersAgree followers) {
    this.state = first;
    this.clock = clock;
    this.onSnapshotCopy = onSnapshotCopy;
    this.followers = followers;
  }

  /// `listener` gets each later command, when [#state] already has its result.
  public void listen(CommandListener listener) {
    listeners.add(listener);
  }

  public State state() {
    return state;
  }

  public Reply apply(String caller, Command command) {
    State before = state;
    Request request = new Request(Optional.empty(), caller, REASON, command);
    Step step = Protocol.apply(before, request, clock.instant());
    state = step.state();
    listeners.forEach(listener -> listener.carriedOut(before, request, step));
    if (snapshots.judge(before, request, clock.instant(), step)) {
      onSnapshotCopy.run();
    }
    followers.carriedOut(before, request, step);
    return step.reply();
  }

  /// The calls of one caller.
  ///
  /// @param beforeWrite lets others act between a read and the write that follows from it
  public StoreCalls calls(String caller, Runnable beforeWrite, Consumer<Outcome> afterWrite) {
    return new StoreCalls() {
      @Override
      public State read() {
        return state.at(now());
      }

      @Override
      public Reply call(Command command, String reason) {
        beforeWrite.run();
        Reply reply = apply(caller, command);
        afterWrite.accept(reply.outcome());
        return reply;
      }

      @Override
      public Instant now() {
        return clock.instant();
      }
    };
  }

  /// Switches to the newest format, as when the last node has been upgraded.
  public void upgrade() {
    state = Protocol.reaching(state, Formats.NEWEST);
  }

  public State backUp() {
    return state.at(clock.instant());
  }

  /// Replaces the state with a backup, and keeps the format. The nodes start again, and the agents
  /// keep running.
  public void restore(State backup, String caller) {
    state =
        Protocol.reaching(
            Restoration.of(backup, Restoration.USUAL_LEAP, caller, REASON), state.rules().format());
    changeLeader();
    followers.restart();
  }

  /// The slice of refreshes that the leader would propose next.
  public Optional<Command.Refresh> nextRefresh() {
    index.moveTo(state, clock.instant());
    return index.nextRefresh();
  }

  /// The conditions that the leader has found at the last [#nextRefresh].
  public SortedTable<DomainName, NameCondition> abnormal() {
    return index.abnormal();
  }

  /// The new leader has only the state.
  public void changeLeader() {
    index = new AnswerIndex();
  }
}
