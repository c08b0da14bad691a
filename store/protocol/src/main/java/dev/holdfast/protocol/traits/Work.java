package dev.holdfast.protocol.traits;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// What a command does to plans and endpoints. The nodes estimate its memory from this, and find
/// the record sets to warn about.
public sealed interface Work {

  Work LITTLE = new Little();

  /// Stores no more than the request brings, and writes at most the apex and delegation of a zone.
  record Little() implements Work {}

  record Staging(Command.StageRecordSets chunk) implements Work {}

  record Sealing(Command.SealPlan seal) implements Work {}

  /// Makes a plan live.
  ///
  /// @param within the zone outside which the plan's names are refused; the root for no such limit
  record Enacting(long generation, Command.Scope scope, DomainName within) implements Work {}

  /// Writes the record sets of one of two branches. Only a transaction has a second one.
  record Direct(Command.Branch then, Command.Branch otherwise) implements Work {
    private static final Command.Branch EMPTY = new Command.Branch(List.of(), List.of());

    static Direct of(List<Command.Put> puts, List<Command.Deletion> deletions) {
      return new Direct(new Command.Branch(puts, deletions), EMPTY);
    }

    /// The puts of both branches.
    public Stream<Command.Put> puts() {
      return otherwise.puts().isEmpty()
          ? then.puts().stream()
          : Stream.concat(then.puts().stream(), otherwise.puts().stream());
    }
  }

  record RollingBack(Command.RollBack command) implements Work {}

  /// Restores what the rollout of a zone has changed.
  record Aborting(DomainName zone) implements Work {}

  /// Lets the store select other answers for names, or retire them.
  record Rewriting(LongSupplier mostNames) implements Work {}

  /// Begins to sign a zone, which removes the signatures of another signer.
  record Signing(DomainName zone) implements Work {}

  record DeletingZone(DomainName zone) implements Work {}
}
