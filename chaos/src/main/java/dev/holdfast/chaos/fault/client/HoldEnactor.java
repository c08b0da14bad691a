package dev.holdfast.chaos.fault.client;

import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.EnactorControl;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.hold.Gate;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Pauses enactors in the middle of a pass, until newer plans are live.
public record HoldEnactor(boolean beforeCleanUp) implements Fault {

  @Override
  public String name() {
    return beforeCleanUp ? "hold-clean-up" : "hold-enactor";
  }

  @Override
  public String words() {
    return "enactors paused before %s".formatted(beforeCleanUp ? "cleanup" : "a write");
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    List<EnactorControl> all = faultContext.agents().enactors();
    int first = random.nextInt(all.size());
    List<EnactorControl> held =
        List.of(all.get(first), all.get((first + 1) % all.size())).subList(0, random.nextInt(1, 3));
    held.forEach(control -> gate(control).shut());
    return Optional.of(
        new ActiveFault(
            String.join(", ", held.stream().map(EnactorControl::enactorName).toList()),
            () -> held.forEach(control -> gate(control).open())));
  }

  private Gate gate(EnactorControl control) {
    return beforeCleanUp ? control.beforeCleanUp() : control.beforeWrite();
  }
}
