package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The operator on call, and the jobs that keep running during an incident.
final class Responder {
  private final Judges judges;
  private final Commands commands;
  private final SeededRandom random;
  private final List<DomainName> names;

  /// @param names those that the wrong commits change
  Responder(Judges judges, Commands commands, SeededRandom random, List<DomainName> names) {
    this.judges = judges;
    this.commands = commands;
    this.random = random;
    this.names = names;
  }

  List<Runnable> actions() {
    List<Runnable> actions =
        new ArrayList<>(Collections.nCopies(3 + random.below(4), this::rollBack));
    Stream.<Runnable>of(
            this::repeatAnswer,
            this::repeatAnswer,
            this::giveBack,
            commands::unfreezeNames,
            this::submitAgain,
            this::cleanUp)
        .forEach(action -> actions.addAll(Collections.nCopies(random.below(3), action)));
    return actions;
  }

  /// Any plan but the one that has filled the zones. It may be cleaned, or may have changed
  /// nothing.
  private Optional<Chronicle.Sealed> somePlan() {
    List<Chronicle.Sealed> plans =
        judges.chronicle().plans().values().stream()
            .filter(it -> it.plan().atOpening().serves(Catalogue.WILDCARD))
            .toList()
            .reversed();
    return plans.stream().skip(random.pick(List.of(0, 0, 0, 1, 1, 2))).findFirst();
  }

  private void rollBack() {
    Command.Selection selection =
        somePlan()
            .filter(_ -> random.happens(0.6))
            .<Command.Selection>map(it -> new Command.Selection.LiveFrom(it.plan().generation()))
            .orElseGet(() -> new Command.Selection.Endpoints(List.of(random.pick(names))));
    commands.rollBack(
        selection,
        Optional.of(random.pick(List.of(RecordType.A, RecordType.TXT)))
            .filter(_ -> random.happens(0.25)),
        random.happens(0.6));
  }

  private void repeatAnswer() {
    DomainName owner = random.pick(random.happens(0.7) ? names : Catalogue.FIRST);
    Set<String> answer = judges.view().at(owner).answer(RecordType.A, Stated.Client.ELSEWHERE);
    if (!answer.isEmpty()) {
      commands.put(
          owner,
          RecordType.A,
          Stated.Fixed.of(random.pick(List.of(5, 30)), answer),
          random.happens(0.4));
    }
  }

  private void giveBack() {
    commands.send(
        somePlan()
            .filter(_ -> random.happens(0.5))
            .map(it -> new Command.GiveBack(List.of(), it.plan().generation()))
            .orElseGet(() -> new Command.GiveBack(List.of(random.pick(names)))));
  }

  private void submitAgain() {
    somePlan().ifPresent(it -> commands.submit(it.plan().files(), it.names()::contains));
  }

  private void cleanUp() {
    commands.send(new Command.CleanUp(1, Commands.HOUR, Optional.empty()));
  }
}
