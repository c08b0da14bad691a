package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.mapping.DriftSteps;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The commits and outages of the runs that concentrate on resolvers. Each needs several steps in a
/// certain order, which the random actions of the [Operator] seldom have.
final class Hostmaster {
  private final World world;
  private final Operator operator;
  private final Fleet agents;
  private final Commands commands;
  private final PrintedCommands printed;
  private final SeededRandom random;

  Hostmaster(
      World world,
      Operator operator,
      Fleet agents,
      Commands commands,
      PrintedCommands printed,
      SeededRandom random) {
    this.world = world;
    this.operator = operator;
    this.agents = agents;
    this.commands = commands;
    this.printed = printed;
    this.random = random;
  }

  List<Runnable> actions() {
    List<Runnable> actions = new ArrayList<>(Collections.nCopies(2, this::followAdvice));
    actions.addAll(Collections.nCopies(2, () -> world.pass(Commands.RETIREMENT_DELAY)));
    Stream.<Runnable>of(
            this::failPublicServers,
            this::moveMachine,
            this::addHost,
            this::addSubtree,
            this::deleteOldName,
            this::commitAtomically,
            this::editSoa,
            this::removeName)
        .forEach(action ->
            actions.addAll(Collections.nCopies(random.pick(List.of(0, 1, 1, 3)), action)));
    return actions;
  }

  private void followAdvice() {
    List<DriftSteps.Step> steps = printed.steps();
    if (!steps.isEmpty()) {
      printed.run(random.pick(steps));
    }
  }

  /// Leaves only the pools of the office's rules, or those of nobody else.
  private void failPublicServers() {
    if (random.happens(0.2)) {
      world.dead().addAll(WideCatalogue.INTERNAL);
      world.dead().addAll(WideCatalogue.INTERNAL_HOSTS);
    } else {
      world.dead().addAll(Catalogue.servers(RecordType.A, 1, 2));
      world.dead().addAll(Catalogue.HOSTS.subList(0, 2));
    }
    world.eventLog().log("world", () -> "dead: " + world.dead());
  }

  /// Moves a machine to its other address. A freeze, a guard or a rollback may keep it at the old
  /// one.
  private void moveMachine() {
    DomainName machine = random.pick(WideCatalogue.MACHINES);
    if (random.happens(0.3)) {
      commands.send(new Command.Freeze(new Command.Held.Endpoints(List.of(machine))));
    }
    operator.commit(files -> move(files, machine));
    if (random.happens(0.4)) {
      agents.round();
      commands.rollBack(new Command.Selection.Endpoints(List.of(machine)));
    }
  }

  static void move(PlanFiles files, DomainName machine) {
    boolean isAtFirst =
        new Slot(machine, RecordType.A)
            .in(files)
            .equals(Optional.of(WideCatalogue.machine(machine, false)));
    files
        .entries()
        .put(
            machine,
            new TreeMap<>(Map.of(RecordType.A, WideCatalogue.machine(machine, isAtFirst))));
  }

  /// Gives a name below the wildcard addresses of its own, points a record to it, and may take only
  /// the name back.
  private void addHost() {
    DomainName host = random.pick(WideCatalogue.REFERRED.subList(1, 3));
    DomainName referrer = random.pick(List.copyOf(WideCatalogue.REFERRERS.keySet()));
    operator.commit(files -> {
      files.entries().put(host, Catalogue.entry(host, random));
      files.entries().put(referrer, WideCatalogue.reference(referrer, host));
    });
    agents.round();
    if (random.happens(0.7)) {
      operator.commit(files -> files.entries().remove(host));
    }
  }

  /// With one other edit, the first stage of a rollout has room for only one name of the subtree.
  private void addSubtree() {
    operator.commit(files -> {
      if (random.happens(0.7)) {
        editSome(files, List.of(WideCatalogue.PORTAL));
      }
      editSome(files, WideCatalogue.SUBTREE);
    });
  }

  /// The same commit may edit pools, whose new backends may be dead.
  private void deleteOldName() {
    operator.commit(files -> {
      editSome(files, WideCatalogue.APPS.subList(0, random.below(3)));
      if (files.entries().getOrDefault(WideCatalogue.OLD, new TreeMap<>()).isEmpty()) {
        editSome(files, List.of(WideCatalogue.OLD));
      } else {
        files.entries().put(WideCatalogue.OLD, new TreeMap<>());
      }
    });
  }

  /// A job submits the commit before any planner has it. A colleague may then edit another name.
  private void commitAtomically() {
    if (agents.areIdle()) {
      operator.commit(files -> {
        move(files, random.pick(WideCatalogue.MACHINES));
        editSome(
            files, List.of(random.pick(WideCatalogue.EDITABLE), random.pick(WideCatalogue.APPS)));
      });
      agents.submitAtomically();
      if (random.happens(0.5)) {
        agents.round();
        operator.commit(files -> editSome(files, Catalogue.NEW));
      }
    }
  }

  /// The SOA goes live by itself, or with the plan of an edit.
  private void editSoa() {
    PlanFiles next = operator.files().withNegativeTtl(random.pick(List.of(30, 60, 300)));
    editSome(next, WideCatalogue.APPS.subList(0, random.below(2)));
    operator.publish(next);
  }

  private void removeName() {
    DomainName owner =
        random.pick(
            List.of(
                WideCatalogue.PUBLIC_VPN,
                WideCatalogue.PUBLIC_VPN,
                WideCatalogue.PORTAL,
                Catalogue.WILDCARD,
                WideCatalogue.MACHINES.getFirst()));
    operator.commit(files -> files.entries().remove(owner));
  }

  private void editSome(PlanFiles files, List<DomainName> owners) {
    owners.forEach(owner -> files.entries().put(owner, Catalogue.entry(owner, random)));
  }
}
