package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.chaos.simulation.engine.Coroutine;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A program that runs beside the cluster and can be killed or paused.
public final class Process {

  /// The program of a process. Its local variables are its memory, and are lost when it is killed.
  @FunctionalInterface
  interface Program {
    void run(Process me);
  }

  private final Environment environment;
  private final String name;
  private final int networkId;
  private final SeededRandom random;
  private final Program program;
  private Coroutine coroutine;
  private int life;
  private long awaited;
  private long tickets;
  private long heldUntilMicros;
  private long starvedUntilMicros;
  private Optional<Class<?>> heldAt = Optional.empty();
  private long heldThereMicros;

  /// @param networkId its number in the network
  Process(
      Environment environment, String name, int networkId, SeededRandom random, Program program) {
    this.environment = environment;
    this.name = name;
    this.networkId = networkId;
    this.random = random;
    this.program = program;
    this.coroutine = new Coroutine(() -> program.run(this));
  }

  public String name() {
    return name;
  }

  /// Its number in the network.
  public int networkId() {
    return networkId;
  }

  /// How often it has restarted.
  int life() {
    return life;
  }

  Environment environment() {
    return environment;
  }

  SeededRandom random() {
    return random;
  }

  long nowMicros() {
    return environment.timeline().nowMicros();
  }

  void log(Supplier<String> what) {
    environment.eventLog().log(name, what);
  }

  void count(CoverageGoal what) {
    environment.tally().count(what);
  }

  // Called by faults.

  public void start() {
    wake(awaited);
  }

  /// Kills it. It restarts from the beginning after a while.
  public void crash(long downMicros) {
    log(() -> "crashes");
    coroutine.kill();
    life++;
    awaited = ++tickets;
    coroutine = new Coroutine(() -> program.run(this));
    long ticket = awaited;
    environment
        .timeline()
        .after(
            downMicros,
            "process started",
            () -> {
              log(() -> "starts again");
              wake(ticket);
            });
  }

  /// Pauses it for a while.
  public void hold(long micros) {
    log(() -> "is paused for %d ms".formatted(micros / 1000));
    heldUntilMicros = Math.max(heldUntilMicros, nowMicros() + micros);
  }

  /// Pauses it for a while when it reaches a step of this kind.
  public void holdAt(Class<?> step, long micros) {
    heldAt = Optional.of(step);
    heldThereMicros = micros;
  }

  /// Delays it before every step, for a while.
  public void starve(long micros) {
    starvedUntilMicros = nowMicros() + micros;
  }

  /// Ends all pauses and delays.
  public void letGo() {
    heldUntilMicros = 0;
    starvedUntilMicros = 0;
    heldAt = Optional.empty();
  }

  /// Ends it for good.
  public void end() {
    coroutine.kill();
    awaited = ++tickets;
  }

  // Called by the program.

  boolean isStarved() {
    return nowMicros() < starvedUntilMicros;
  }

  /// Reports a step, at which the process may be paused.
  void reached(Object step) {
    if (heldAt.isPresent() && heldAt.get().isInstance(step)) {
      heldAt = Optional.empty();
      count(CoverageGoal.ENACTOR_HELD_AT_STEP);
      log(() -> "is paused here for %d ms".formatted(heldThereMicros / 1000));
      sleep(heldThereMicros);
    }
  }

  void sleep(long micros) {
    await(go -> environment.timeline().after(micros, "process wakes", go));
  }

  /// Waits until the callback that `begin` receives is called, once or more often.
  void await(Consumer<Runnable> begin) {
    long ticket = ++tickets;
    awaited = ticket;
    begin.accept(() -> wake(ticket));
    coroutine.pause();
  }

  private void wake(long ticket) {
    if (ticket != awaited) {
      return;
    }
    long left = heldUntilMicros - nowMicros();
    if (left > 0) {
      environment.timeline().after(left, "process let go", () -> wake(ticket));
    } else {
      awaited = -1;
      coroutine.resume();
    }
  }
}
