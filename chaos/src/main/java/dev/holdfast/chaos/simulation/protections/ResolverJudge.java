package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Judges what the [Resolver] gets after each write. An outsider gets no private address that the
/// files give only to insiders, and a client that had an address for a name keeps one unless an
/// operator has permitted the loss.
final class ResolverJudge {
  private record Question(DomainName name, Stated.Client client) {}

  private final World world;
  private final Resolver resolver;
  private final Set<Question> withAddress = new HashSet<>();

  /// For each name, the private addresses that some desired state has meant for its outsiders. An
  /// ALIAS may lag behind its target, so earlier ones count too, as do those that were borrowed.
  private final Map<DomainName, Set<String>> disclosed = new HashMap<>();

  ResolverJudge(World world, Resolver resolver) {
    this.world = world;
    this.resolver = resolver;
  }

  void judge(Act act) {
    List<DomainName> written = act.written();
    if (written.isEmpty()) {
      return;
    }
    for (View.Name name : act.after().names().values()) {
      if (written.contains(name.owner()) || dependsOnOthers(name)) {
        for (Stated.Client client : Stated.Client.values()) {
          judge(act, name.owner(), client);
        }
      }
    }
  }

  /// Whether a write elsewhere can change the answer. The view of outsiders may hide an ALIAS.
  private static boolean dependsOnOthers(View.Name name) {
    return name.wanted().isEmpty()
        ? Catalogue.isBelowWildcard(name.owner())
        : name.wanted().containsKey(RecordType.CNAME)
            || name.wanted().values().stream().anyMatch(Stated.Alias.class::isInstance);
  }

  private void judge(Act act, DomainName owner, Stated.Client client) {
    Question question = new Question(owner.plain(), client);
    Resolver.Result result = resolver.resolve(question.name, client);
    world.count(Situation.RESOLVED);
    if (client == Stated.Client.ELSEWHERE) {
      judgeSecrecy(act.after(), question.name, result);
    }
    if (result.isCertain()) {
      withAddress.add(question);
    } else if (withAddress.remove(question) && !mayLose(act, owner)) {
      throw Property.NEVER_EMPTY.broken(
          "a client loses its last address",
          question,
          act.before().at(owner),
          act.after().at(owner));
    }
  }

  private void judgeSecrecy(View view, DomainName name, Resolver.Result result) {
    Set<String> open = disclosed.computeIfAbsent(name, _ -> new HashSet<>());
    Set<String> own = new HashSet<>();
    addPublicValues(view, name, own);
    open.addAll(own);
    for (String address : result.addresses()) {
      if (isPrivate(address)
          && !open.contains(address)
          && !world.exempts(
              Situation.PRIVATE_FOR_PRIVATE,
              own.stream().anyMatch(it -> it.contains(":") == address.contains(":")))) {
        throw Property.SECRECY.broken(
            "an outsider gets an internal address", name, address, view.at(name));
      }
    }
    result.addresses().stream().filter(ResolverJudge::isPrivate).forEach(open::add);
    view.at(name).pooled().values().stream()
        .filter(record ->
            record.hasInternalRule()
                && record.chain().stream()
                    .flatMap(List::stream)
                    .allMatch(value -> world.isFoundDown(name, record.probe(value))))
        .forEach(_ -> world.count(Situation.INTERNAL_POOL_WITHHELD));
    if (view.at(name).wanted().get(RecordType.A) instanceof Stated.Alias
        && result.isCertain()
        && view.at(name).addresses().stream().anyMatch(WideCatalogue::isInternal)) {
      world.count(Situation.ALIAS_SPLIT);
    }
  }

  /// Adds the private addresses to which the default rules of a name lead. The private zone has
  /// none for outsiders.
  private static void addPublicValues(View view, DomainName owner, Set<String> open) {
    if (Catalogue.isIn(owner, WideCatalogue.CORP)) {
      return;
    }
    for (RecordType type : List.of(RecordType.A, RecordType.AAAA, RecordType.CNAME)) {
      Collection<String> values =
          switch (view.source(owner).wanted().get(type)) {
            case Stated.Pooled record -> record.withoutOffice().values();
            case Stated.Alias(String target, _) -> List.of(target);
            case Stated.Fixed fixed -> fixed.values();
            case null, default -> List.of();
          };
      for (String value : values) {
        if (isPrivate(value)) {
          open.add(value);
        } else if (value.endsWith(".test.")) {
          addPublicValues(view, DomainName.of(value), open);
        }
      }
    }
  }

  private static boolean isPrivate(String address) {
    return address.startsWith("10.") || address.startsWith("fd");
  }

  private boolean mayLose(Act act, DomainName owner) {
    return world.exempts(
            Situation.EMPTIED_BY_RETIREMENT,
            act.retired().contains(act.before().source(owner).owner()))
        || world.exempts(
            Situation.EMPTIED_BY_CLOSING,
            act.outcome() instanceof Outcome.Refreshed
                && ClosingJudge.endsAtClosedName(act.after(), owner))
        || world.exempts(
            Situation.EMPTIED_BY_OVERRIDE,
            act.overrides().stream()
                .anyMatch(id -> world.isForOnePlan(id) && world.lifts(id, NeverEmpty.RULE, owner)))
        || world.exempts(Situation.WILDCARD_HIDDEN, losesWildcard(act, owner));
  }

  /// Whether a new name hides the wildcard from a name that the command was not asked to write.
  private static boolean losesWildcard(Act act, DomainName owner) {
    return act.before().source(owner).owner().equals(Catalogue.WILDCARD)
        && act.after().source(owner).answers().isEmpty()
        && act.command() instanceof Command.EnactPlan enact
        && enact.scope() instanceof Command.Scope.Named(var slice)
        && !slice.contains(owner);
  }
}
