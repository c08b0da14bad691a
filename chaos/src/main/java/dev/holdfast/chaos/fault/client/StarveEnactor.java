package dev.holdfast.chaos.fault.client;

import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.EnactorControl;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Delays an enactor before every write, so that the others overtake it.
public record StarveEnactor() implements Fault {

  @Override
  public String name() {
    return "starve-enactor";
  }

  @Override
  public String words() {
    return "an enactor delayed before every write";
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    List<EnactorControl> all = faultContext.agents().enactors();
    EnactorControl starved = all.get(random.nextInt(all.size()));
    starved.starve(true);
    return Optional.of(new ActiveFault(starved.enactorName(), () -> starved.starve(false)));
  }
}
