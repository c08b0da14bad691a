package dev.holdfast.chaos.simulation.single;

/// One step of an agent.
@FunctionalInterface
public interface Work {

  void run() throws InterruptedException;

  /// Runs the step on the simulation's thread, which nobody interrupts.
  default void perform() {
    try {
      run();
    } catch (InterruptedException impossible) {
      throw new IllegalStateException("nobody interrupts an agent here", impossible);
    }
  }
}
