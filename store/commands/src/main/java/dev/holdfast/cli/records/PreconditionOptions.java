package dev.holdfast.cli.records;

import dev.holdfast.v1.Precondition;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/// Options for the preconditions of a change.
final class PreconditionOptions {

  @ArgGroup private Condition condition = new Condition();

  static final class Condition {

    @Option(
        names = "--if-generation",
        paramLabel = "GEN",
        description =
            "Compare-and-swap: make the change only if this is still the name's live generation,"
                + " which shows that nobody has changed the name after you read it.")
    private Optional<Long> generation = Optional.empty();

    @Option(
        names = "--if-present",
        description = "Make the change only if the name has record sets.")
    private boolean present;

    @Option(
        names = "--if-absent",
        description = "Make the change only if the name has no record sets.")
    private boolean absent;
  }

  List<Precondition> of(String name) {
    Precondition.Builder precondition = Precondition.newBuilder().setName(name);
    if (condition.generation.isPresent()) {
      return List.of(precondition.setGeneration(condition.generation.get()).build());
    }
    return condition.present || condition.absent
        ? List.of(precondition.setPresent(condition.present).build())
        : List.of();
  }
}
