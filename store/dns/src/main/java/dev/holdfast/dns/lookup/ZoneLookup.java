package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Signing;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// One query to one zone: follows aliases from the name in the query to data, a negative answer or
/// a referral. Aliases that leave the zone are left to the client.
final class ZoneLookup {

  /// Query type ANY.
  static final RecordType ANY = new RecordType(255);

  /// Aliases followed for one query. Longer chains are mistakes or malice; resolvers give up too.
  static final int MAX_ALIASES = 16;

  private final Zones zones;
  private final Zone zone;
  private final RecordType type;
  private final Optional<Proofs> signed;

  private final List<OwnedSet> answer = new ArrayList<>(2);
  private final AdditionalAddresses additional;
  private final List<OwnedSet> authority = new ArrayList<>(1);
  private Rcode rcode = Rcode.NOERROR;
  private boolean authoritative = true;

  /// @param signed set if the answer is to have signatures
  ZoneLookup(Zones zones, Zone zone, RecordType type, Optional<Proofs> signed) {
    this.zones = zones;
    this.zone = zone;
    this.type = type;
    this.signed = signed;
    this.additional = new AdditionalAddresses(zone);
  }

  Answer answer(DomainName name) {
    Optional<DomainName> next = Optional.of(name);
    for (int aliases = 0; next.isPresent() && aliases <= MAX_ALIASES; aliases++) {
      next = resolve(next.get()).filter(this::isToBeFollowed);
    }
    return new Answer(
        rcode, authoritative, answer, authority, additional.glue(), additional.addresses());
  }

  /// Adds the data of the zone at `name`, and returns the target of an alias.
  private Optional<DomainName> resolve(DomainName name) {
    return switch (NameSearch.find(zone, name, type)) {
      case NameMatch.Data data -> data(name, data);
      case NameMatch.EmptyNonTerminal _ -> negative(Rcode.NOERROR, absence -> absence.noType(name));
      case NameMatch.Nothing _ -> negative(Rcode.NXDOMAIN, absence -> absence.noName(name));
      case NameMatch.Delegation delegation -> refer(delegation);
      case NameMatch.Redirection redirection -> redirect(name, redirection);
    };
  }

  private Optional<DomainName> data(DomainName name, NameMatch.Data data) {
    RecordSets contents = data.contents();
    Optional<RecordSet> found =
        type.equals(ANY) ? smallest(contents) : contents.find(type).or(() -> keys(name));
    if (found.isPresent()) {
      add(answer, new OwnedSet(name, found.get()), data.source());
      additional.addHosts(name, found.get());
      return Optional.empty();
    }
    if (name.equals(zone.name()) && (type.equals(RecordType.SOA) || type.equals(ANY))) {
      add(answer, SoaSet.of(zone), name);
      return Optional.empty();
    }
    Optional<RecordSet> cname = contents.find(RecordType.CNAME);
    if (cname.isPresent()) {
      add(answer, new OwnedSet(name, cname.get()), data.source());
      return Optional.of(RdataNames.target(cname.get().rdata().getFirst()));
    }
    return negative(
        Rcode.NOERROR,
        absence ->
            data.source().equals(name)
                ? absence.noType(name)
                : absence.noTypeAtWildcard(name, data.source()));
  }

  /// The DNSKEY, CDS or CDNSKEY records asked for, of a zone that the nodes sign.
  private Optional<RecordSet> keys(DomainName name) {
    return zone.signing()
        .filter(_ -> Signing.isOfKeys(type) && name.equals(zone.name()))
        .flatMap(signing -> RecordSets.of(signing.recordSets(name)).find(type));
  }

  /// Adds a set and, from a signed zone, its signatures.
  ///
  /// @param source the owner of the data: a wildcard, if that answers for the set's owner
  private void add(List<OwnedSet> section, OwnedSet set, DomainName source) {
    if (signed.isEmpty()) {
      section.add(set);
      return;
    }
    section.addAll(signed.get().withSignatures(set, source));
    if (!source.equals(set.owner())) {
      authority.addAll(signed.get().wildcardAnswers(set.owner()));
    }
  }

  /// ANY is answered with the smallest set, which is of least use in an amplification attack (RFC
  /// 8482, section 4.1), and with one address of a weighted set.
  private static Optional<RecordSet> smallest(RecordSets contents) {
    return contents.asList().stream().min(Comparator.comparingInt(ZoneLookup::octets));
  }

  private static int octets(RecordSet set) {
    int first = set.rdata().getFirst().length() + 12;
    return set.isWeighted()
        ? first
        : set.rdata().stream().mapToInt(rdata -> rdata.length() + 12).sum();
  }

  /// @param proof what proves the absence in a signed zone
  private Optional<DomainName> negative(Rcode outcome, Function<Proofs, List<OwnedSet>> proof) {
    rcode = outcome;
    add(authority, SoaSet.negative(zone), zone.name());
    signed.map(proof).ifPresent(authority::addAll);
    return Optional.empty();
  }

  /// AA applies to the first name of the answer (RFC 1035, section 4.1.1): behind an alias it stays
  /// set.
  private Optional<DomainName> refer(NameMatch.Delegation delegation) {
    authoritative = !answer.isEmpty();
    authority.add(new OwnedSet(delegation.cut(), delegation.nameServers()));
    signed.map(zone -> zone.delegation(delegation.cut())).ifPresent(authority::addAll);
    additional.addGlue(delegation.cut(), delegation.nameServers());
    return Optional.empty();
  }

  private Optional<DomainName> redirect(DomainName name, NameMatch.Redirection redirection) {
    OwnedSet dname = new OwnedSet(redirection.owner(), redirection.dname());
    if (answer.stream().noneMatch(step -> isAt(step, RecordType.DNAME, dname.owner()))) {
      add(answer, dname, redirection.owner());
    }
    Optional<RecordSet> alias =
        SynthesizedCname.synthesise(name, redirection.owner(), redirection.dname());
    if (alias.isEmpty()) {
      rcode = Rcode.YXDOMAIN;
      return Optional.empty();
    }
    answer.add(new OwnedSet(name, alias.get()));
    if (type.equals(RecordType.CNAME)) {
      return Optional.empty();
    }
    return Optional.of(RdataNames.target(alias.get().rdata().getFirst()));
  }

  /// Whether to follow an alias to `target`: it must be in this zone and not visited before. Using
  /// a DNAME is not a visit to its owner, which may have the data asked for.
  private boolean isToBeFollowed(DomainName target) {
    return zones.enclosing(target).filter(nearest -> nearest == zone).isPresent()
        && answer.stream().noneMatch(step -> isAt(step, RecordType.CNAME, target));
  }

  private static boolean isAt(OwnedSet step, RecordType type, DomainName name) {
    return step.set().type().equals(type) && step.owner().equals(name);
  }
}
