package dev.holdfast.chaos.fault.client;

import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.EnactorControl;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Starts an enactor twice under one name, as after a restart that left the old process running.
public record DuplicateEnactor() implements Fault {

  @Override
  public String name() {
    return "duplicate-enactor";
  }

  @Override
  public String words() {
    return "an enactor that runs twice under one name";
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    List<EnactorControl> all = faultContext.agents().enactors();
    String name = all.get(random.nextInt(all.size())).enactorName();
    AutoCloseable duplicateEnactor = faultContext.agents().duplicate(name);
    return Optional.of(new ActiveFault(name, duplicateEnactor::close));
  }
}
