package dev.holdfast.spec.trace;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What `Holdfast.tla` says about the commits, health states and answers in a trace.
///
/// @param steps by action of the model, how many steps it has taken
/// @param rejected for each name, head and health check, the first event that is no step of the
///   model; in the order of the file
public record AnswerReport(Map<String, Long> steps, List<UnexplainedEvent> rejected) {

  /// The number of steps of these actions.
  public long count(String... actions) {
    return Stream.of(actions).mapToLong(action -> steps.getOrDefault(action, 0L)).sum();
  }
}
