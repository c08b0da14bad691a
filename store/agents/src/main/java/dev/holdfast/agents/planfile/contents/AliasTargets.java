package dev.holdfast.agents.planfile.contents;

import dev.holdfast.agents.health.TargetResolver;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.HealthCheck.Target.Lookup;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;

/// Follows the ALIAS records of plan files to their targets.
public record AliasTargets(PlannedContents files) {

  private static final int LOOKUPS_AT_A_TIME = 32;

  private boolean hasAlias(DomainName owner) {
    return files.pools().getOrDefault(owner, List.of()).stream().anyMatch(DynamicRecord::isAlias);
  }

  private List<Lookup> lookupsAt(DomainName owner) {
    return hasAlias(owner)
        ? files.definition(owner).aliases().stream()
            .map(it -> new Lookup(it.target(), it.type()))
            .toList()
        : List.of();
  }

  /// Whether the name has an ALIAS that returns to it through the files. Such names would only copy
  /// each other's old addresses.
  public boolean isLoop(DomainName owner) {
    for (Lookup first : lookupsAt(owner)) {
      if (followed(first).contains(new Lookup(owner, first.type()))) {
        return true;
      }
    }
    return false;
  }

  /// `first`, and the lookups to which the CNAMEs and ALIAS records of the files lead from there.
  private SequencedSet<Lookup> followed(Lookup first) {
    SequencedSet<Lookup> chain = new LinkedHashSet<>();
    Optional<Lookup> next = Optional.of(first);
    while (next.isPresent() && chain.add(next.get())) {
      DomainName name = next.get().name();
      next =
          Optional.ofNullable(files.endpoints().get(name))
              .flatMap(RecordSets::aliasTarget)
              .map(target -> new Lookup(target, first.type()))
              .or(() ->
                  lookupsAt(name).stream().filter(it -> it.type().equals(first.type())).findAny());
    }
    return chain;
  }

  /// The files with addresses in place of each ALIAS, for a plan that is submitted once. A target
  /// that is in the files gets the addresses that it has there. A name that would get no records at
  /// all is left out.
  ///
  /// @param reader returns the live contents of names
  /// @param copiesLive whether the plan must repeat the live addresses where a lookup fails. A
  ///   store with routing policies keeps them by itself
  /// @throws InvalidPlanException if ALIAS records form a loop
  public PlannedContents resolved(
      TargetResolver resolver,
      Function<Collection<DomainName>, Map<DomainName, RecordSets>> reader,
      boolean copiesLive,
      Consumer<String> warnings) {
    List<DomainName> owners = files.pools().keySet().stream().filter(this::hasAlias).toList();
    if (owners.isEmpty()) {
      return files;
    }
    owners.stream().filter(this::isLoop).findFirst().ifPresent(this::refuseLoop);
    Map<Lookup, Found> found = lookUp(owners, resolver);
    Map<DomainName, RecordSets> live = reader.apply(owners);
    Map<DomainName, RecordSets> resolved = new HashMap<>();
    Set<DomainName> planned = new HashSet<>(files.endpoints().keySet());
    for (DomainName owner : owners) {
      for (Lookup lookup : lookupsAt(owner)) {
        if (found.get(lookup).addresses().isEmpty()) {
          warnings.accept(
              "%s keeps its live %s records, if it has any, because the target of its ALIAS cannot be resolved: %s"
                  .formatted(owner, lookup.type(), found.get(lookup).problem()));
        }
      }
      RecordSets contents = withAddresses(owner, found, live.get(owner));
      resolved.put(owner, copiesLive ? contents : withAddresses(owner, found, RecordSets.NONE));
      if (contents.isEmpty() || !copiesLive && contents.has(RecordType.CNAME)) {
        planned.remove(owner);
      }
    }
    PlannedContents all = files.with(resolved);
    return planned.size() == all.endpoints().size() ? all : all.only(planned);
  }

  /// @return `live` if that has a CNAME and no address is there to take its place
  private RecordSets withAddresses(DomainName owner, Map<Lookup, Found> found, RecordSets live) {
    RecordSets wanted = files.desired(owner).contents();
    RecordSets keeping = wanted;
    for (Alias alias : files.definition(owner).aliases()) {
      Optional<RecordSet> was = live.find(alias.type()).map(set -> set.withTtl(alias.ttlSeconds()));
      Optional<List<Rdata>> addresses =
          found.get(new Lookup(alias.target(), alias.type())).addresses();
      Optional<RecordSet> set =
          addresses.isEmpty()
              ? was
              : addresses
                  .filter(some -> !some.isEmpty())
                  .map(some -> new RecordSet(alias.type(), alias.ttlSeconds(), some));
      wanted = set.map(wanted::with).orElse(wanted);
      keeping = was.map(keeping::with).orElse(keeping);
    }
    if (TargetResolver.FAMILIES.stream().anyMatch(wanted::has)) {
      return wanted;
    }
    return live.has(RecordType.CNAME) ? live : keeping;
  }

  private void refuseLoop(DomainName owner) {
    String source =
        files.pools().get(owner).stream()
            .filter(DynamicRecord::isAlias)
            .findAny()
            .orElseThrow()
            .source();
    throw new InvalidPlanException(
        List.of(new PlanProblem(source, 0, "", "the ALIAS leads back to " + owner)), 1);
  }

  /// @param problem why there are no addresses
  private record Found(Optional<List<Rdata>> addresses, String problem) {}

  private Map<Lookup, Found> lookUp(List<DomainName> owners, TargetResolver resolver) {
    Map<Lookup, CompletableFuture<Found>> running = new HashMap<>();
    try (ExecutorService threads =
        Executors.newFixedThreadPool(LOOKUPS_AT_A_TIME, Thread.ofVirtual().factory())) {
      for (DomainName owner : owners) {
        for (Lookup lookup : lookupsAt(owner)) {
          if (!running.containsKey(lookup)) {
            running.put(
                lookup, CompletableFuture.supplyAsync(() -> lookUp(lookup, resolver), threads));
          }
        }
      }
    }
    Map<Lookup, Found> found = new HashMap<>();
    running.forEach((lookup, result) -> found.put(lookup, result.join()));
    return found;
  }

  private Found lookUp(Lookup first, TargetResolver resolver) {
    Lookup last = followed(first).getLast();
    RecordSets stated = files.endpoints().get(last.name());
    if (stated != null) {
      boolean hasAddress = TargetResolver.FAMILIES.stream().anyMatch(stated::has);
      return hasAddress
          ? new Found(Optional.of(TargetResolver.answered(stated, last.type())), "")
          : new Found(Optional.empty(), last.name() + " has no such address in the files");
    }
    try {
      return new Found(Optional.of(resolver.forAlias(last.name(), last.type()).addresses()), "");
    } catch (IOException failed) {
      return new Found(Optional.empty(), failed.getMessage());
    }
  }
}
