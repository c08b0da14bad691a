package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.actor.StoreCalls;
import dev.holdfast.chaos.simulation.engine.Coroutine;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.chaos.simulation.single.Work;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.State;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/// A process that calls the store. It can pause before any call, for any time, and can lose a
/// reply.
final class Caller implements StoreCalls {

  private static final class ReplyLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  final String name;
  private final World world;
  private final Store store;
  private final Judges judges;
  private final Consumer<Command> afterWrite;
  private Optional<Coroutine> unfinished = Optional.empty();
  private int callsUntilPause;
  private boolean countsReads;
  private int writesUntilLoss;

  Caller(String name, World world, Store store, Judges judges, Consumer<Command> afterWrite) {
    this.name = name;
    this.world = world;
    this.store = store;
    this.judges = judges;
    this.afterWrite = afterWrite;
    judges.worksFrom(name, Optional.empty());
  }

  void workFrom(Snapshot read) {
    judges.worksFrom(name, Optional.of(read));
  }

  boolean isPaused() {
    return unfinished.isPresent();
  }

  /// Takes a step, unless the process is paused.
  void take(Work work) {
    if (!isPaused()) {
      run(work);
    }
  }

  private void run(Work work) {
    try {
      work.perform();
    } catch (ReplyLostException _) {
      world.count(Situation.REPLY_LOST);
      world.eventLog().log(name, () -> "gets no reply");
    }
  }

  /// Begins or continues a step, and pauses before its call with this number, counted from 1.
  ///
  /// @param withReads false to count only writes
  void takeUntil(int call, boolean withReads, Work work) {
    if (!isPaused()) {
      unfinished =
          Optional.of(
              new Coroutine(() -> {
                run(work);
                unfinished = Optional.empty();
              }));
    }
    callsUntilPause = call;
    countsReads = withReads;
    resume();
    callsUntilPause = 0;
  }

  /// Takes a step in which the reply to the write with this number is lost.
  void takeWithLoss(int write, Work work) {
    writesUntilLoss = write;
    take(work);
    writesUntilLoss = 0;
  }

  void resume() {
    unfinished.ifPresent(Coroutine::resume);
  }

  void kill() {
    unfinished.ifPresent(Coroutine::kill);
    unfinished = Optional.empty();
  }

  private void mayPause() {
    if (--callsUntilPause == 0) {
      world.count(Situation.PAUSE);
      world.eventLog().log(name, () -> "pauses");
      unfinished.orElseThrow().pause();
      world.eventLog().log(name, () -> "continues");
    }
  }

  @Override
  public State read() {
    if (countsReads) {
      mayPause();
    }
    return store.state().at(now());
  }

  @Override
  public Reply call(Command command, String reason) {
    mayPause();
    Reply reply = store.apply(name, command);
    afterWrite.accept(command);
    if (--writesUntilLoss == 0) {
      throw new ReplyLostException();
    }
    return reply;
  }

  @Override
  public Instant now() {
    return world.now();
  }
}
