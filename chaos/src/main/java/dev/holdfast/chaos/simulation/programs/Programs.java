package dev.holdfast.chaos.simulation.programs;

import static dev.holdfast.chaos.simulation.programs.Layout.a;
import static dev.holdfast.chaos.simulation.programs.Layout.aaaa;
import static dev.holdfast.chaos.simulation.programs.Layout.txt;
import static dev.holdfast.chaos.simulation.programs.Situation.CHALLENGE;
import static dev.holdfast.chaos.simulation.programs.Situation.LEASE;

import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The work of the correct programs. A job is a list of updates that a program sends in order, and
/// that ends at the first refusal. All jobs of an hour run side by side.
final class Programs {

  private final SeededRandom random;
  private final List<String> services = new ArrayList<>();
  private int lastValue;

  Programs(SeededRandom random) {
    this.random = random;
  }

  /// The names on which clients rely, unlike challenges and leases.
  List<DomainName> lastingNames() {
    return Stream.of(
            Layout.SERVERS.stream(),
            Layout.OF_TERRAFORM.stream(),
            services.stream().flatMap(it -> namesOf(it).stream()))
        .flatMap(it -> it)
        .toList();
  }

  List<List<Update>> jobsOfAnHour(Zones live) {
    List<List<Update>> jobs = new ArrayList<>();
    Layout.names("_acme-challenge.server%d", random.below(8))
        .forEach(it -> jobs.add(certificate(it)));
    Layout.names("pc%d.dhcp", random.below(8))
        .forEach(it -> jobs.add(lease(it, live.contents(it).isEmpty())));
    if (random.happens(0.7)) {
      jobs.addAll(terraform(live));
    }
    jobs.add(externalDns(live));
    jobs.add(List.of(Update.put(Situation.MOVE, random.pick(Layout.SERVERS), a(++lastValue))));
    return jobs;
  }

  /// A certificate for a name and its wildcard needs two challenges at one name.
  private List<Update> certificate(DomainName owner) {
    int first = ++lastValue;
    int second = ++lastValue;
    return List.of(
        Update.put(CHALLENGE, owner, txt(first)),
        Update.put(CHALLENGE, owner, txt(first, second)),
        Update.put(CHALLENGE, owner, txt(second)),
        Update.delete(CHALLENGE, owner, RecordType.TXT));
  }

  /// The updates of RFC 4703, sections 5.3 and 5.5. Some leases last into a later hour.
  private List<Update> lease(DomainName owner, boolean isNew) {
    List<Update> job = new ArrayList<>();
    if (isNew) {
      job.add(Update.put(LEASE, owner, addressOfAnyFamily(), Layout.DHCID));
    }
    for (int renewals = random.below(4); renewals > 0; renewals--) {
      job.add(Update.put(LEASE, owner, addressOfAnyFamily()));
    }
    if (random.happens(0.7)) {
      job.add(Update.delete(LEASE, owner, RecordType.A));
      job.add(Update.delete(LEASE, owner, RecordType.AAAA));
      job.add(Update.delete(LEASE, List.of(owner)));
    }
    return job;
  }

  private RecordSet addressOfAnyFamily() {
    return random.happens(0.5) ? a(++lastValue) : aaaa(++lastValue);
  }

  /// Terraform gives each of its record sets a new TTL.
  private List<List<Update>> terraform(Zones live) {
    int ttlSeconds = 60 + ++lastValue;
    List<List<Update>> jobs = new ArrayList<>();
    for (DomainName owner : Layout.OF_TERRAFORM) {
      for (RecordSet set : live.contents(owner)) {
        jobs.add(
            List.of(
                Update.delete(Situation.DELETED_FOR_TTL, owner, set.type()),
                Update.put(Situation.RETURNED, owner, set.withTtl(ttlSeconds))));
      }
    }
    return jobs;
  }

  /// ExternalDNS adds a service, moves another one in both families, and may delete that one.
  private List<Update> externalDns(Zones live) {
    services.removeIf(it -> live.contents(Layout.name(it)).isEmpty());
    String added = "service" + ++lastValue;
    List<DomainName> names = namesOf(added);
    List<Update> job = new ArrayList<>();
    job.add(
        new Update(
            Situation.NEW_SERVICE,
            List.of(
                new Command.Put(names.getFirst(), a(0)),
                new Command.Put(names.getFirst(), aaaa(0)),
                new Command.Put(names.getLast(), txt(0))),
            List.of()));
    if (!services.isEmpty()) {
      String service = random.pick(services);
      job.add(Update.put(Situation.MOVE, Layout.name(service), a(++lastValue), aaaa(++lastValue)));
      if (random.happens(0.5)) {
        job.add(Update.delete(Situation.ENDED_SERVICE, namesOf(service)));
      }
    }
    services.add(added);
    return job;
  }

  /// The name of a service, and the TXT name in which ExternalDNS records its ownership.
  private static List<DomainName> namesOf(String service) {
    return List.of(Layout.name(service), Layout.name("a-" + service));
  }
}
