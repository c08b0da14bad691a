package dev.holdfast.chaos.fault.client;

import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Lets writers send every request three times at once, under one id.
public record RepeatRequests() implements Fault {

  @Override
  public String name() {
    return "repeat-requests";
  }

  @Override
  public String words() {
    return "every write sent three times at once under one request id";
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) {
    faultContext.agents().repeatRequests(true);
    return Optional.of(
        new ActiveFault("writers", () -> faultContext.agents().repeatRequests(false)));
  }
}
