package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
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
import java.util.function.UnaryOperator;

/// One query to one zone: follows aliases from the name in the query to data, a negative answer or
/// a referral. Aliases that leave the zone are left to the client.
final class ZoneLookup {

  /// Query type ANY.
  static final RecordType ANY = new RecordType(255);

  /// How many aliases are followed for one query. A longer chain is a mistake or an attack, and
  /// resolvers give up on it too.
  static final int MAX_ALIASES = 16;

  private final Zones zones;
  private final Zone zone;
  private final RecordType type;
  private final Optional<Proofs> proofs;
  private final UnaryOperator<RecordSet> choice;

  private final List<OwnedSet> answer = new ArrayList<>(2);
  private final AdditionalAddresses additional;
  private final List<OwnedSet> authority = new ArrayList<>(1);
  private Rcode rcode = Rcode.NOERROR;
  private boolean authoritative = true;

  /// @param proofs present if the answer must have signatures
  ZoneLookup(
      Zones zones,
      Zone zone,
      RecordType type,
      Optional<Proofs> proofs,
      UnaryOperator<RecordSet> choice) {
    this.zones = zones;
    this.zone = zone;
    this.type = type;
    this.proofs = proofs;
    this.choice = choice;
    this.additional = new AdditionalAddresses(zone);
  }

  Answer answer(DomainName name) {
    return answer(name, Optional.empty());
  }

  /// @param visits receives each name that is looked up, if the answer has to be explained
  Answer answer(DomainName name, Optional<List<LookupPath.Visit>> visits) {
    Optional<DomainName> next = Optional.of(name);
    for (int aliases = 0; next.isPresent() && aliases <= MAX_ALIASES; aliases++) {
      int earlierSets = answer.size();
      NameMatch match = NameSearch.find(zone, next.get(), type);
      Optional<DomainName> target = resolve(next.get(), match);
      if (visits.isPresent()) {
        List<OwnedSet> added = List.copyOf(answer.subList(earlierSets, answer.size()));
        visits.get().add(new LookupPath.Visit(next.get(), match, added, target));
      }
      next = target.filter(this::isToBeFollowed);
    }
    return new Answer(
        rcode, authoritative, answer, authority, additional.glue(), additional.addresses());
  }

  /// Adds the data of the zone at `name`, and returns the target of an alias.
  private Optional<DomainName> resolve(DomainName name, NameMatch match) {
    if (leadsToInnerZone(name, match)) {
      return negative(Rcode.NOERROR, signed -> signed.noType(name));
    }
    return switch (match) {
      case NameMatch.Data data -> data(name, data);
      case NameMatch.EmptyNonTerminal _ -> negative(Rcode.NOERROR, signed -> signed.noType(name));
      case NameMatch.Nothing _ -> negative(Rcode.NXDOMAIN, signed -> signed.noName(name));
      case NameMatch.Delegation delegation -> refer(delegation);
      case NameMatch.Redirection redirection -> redirect(name, redirection);
    };
  }

  /// Whether the zone lacks `name`, although another zone of the store lies at or below it. A zone
  /// that the nodes sign must neither deny such a name nor answer a query for its DS from a
  /// wildcard, or resolvers reject the inner zone.
  private boolean leadsToInnerZone(DomainName name, NameMatch match) {
    boolean isMissing =
        match instanceof NameMatch.Nothing
            || (match instanceof NameMatch.Data data
                && !data.source().equals(name)
                && type.equals(RecordType.DS));
    return isMissing
        && proofs.isPresent()
        && zone.signing().isPresent()
        && CompactProofs.hasZoneWithin(zones, name);
  }

  private Optional<DomainName> data(DomainName name, NameMatch.Data data) {
    RecordSets contents = data.contents();
    Optional<RecordSet> found =
        type.equals(ANY) ? smallest(contents) : contents.find(type).or(() -> keys(name));
    if (found.isPresent()) {
      add(answer, new OwnedSet(name, chosen(found.get())), data.source());
      additional.addHosts(name, found.get());
      return Optional.empty();
    }
    if (name.equals(zone.name()) && (type.equals(RecordType.SOA) || type.equals(ANY))) {
      add(answer, SoaSet.of(zone), name);
      return Optional.empty();
    }
    Optional<RecordSet> cname = contents.find(RecordType.CNAME).map(this::chosen);
    if (cname.isPresent()) {
      add(answer, new OwnedSet(name, cname.get()), data.source());
      return Optional.of(RdataNames.target(cname.get().rdata().getFirst()));
    }
    return negative(
        Rcode.NOERROR,
        signed ->
            data.source().equals(name)
                ? signed.noType(name)
                : signed.noTypeAtWildcard(name, data.source()));
  }

  private RecordSet chosen(RecordSet set) {
    return set.needsChoice() ? choice.apply(set) : set;
  }

  /// Returns the requested DNSKEY, CDS or CDNSKEY records, if `name` is the apex of a zone that the
  /// nodes sign.
  private Optional<RecordSet> keys(DomainName name) {
    return zone.signing()
        .filter(_ -> Signing.isOfKeys(type) && name.equals(zone.name()))
        .flatMap(signing -> RecordSets.of(signing.recordSets(name)).find(type));
  }

  /// Adds a set and, from a signed zone, its signatures.
  ///
  /// @param source the owner of the data: a wildcard, if that answers for the set's owner
  private void add(List<OwnedSet> section, OwnedSet set, DomainName source) {
    if (proofs.isEmpty()) {
      section.add(set);
      return;
    }
    section.addAll(proofs.get().withSignatures(set, source));
    if (!source.equals(set.owner())) {
      authority.addAll(proofs.get().wildcardAnswers(set.owner()));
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

  /// @param proof makes the proof of absence, if the zone is signed
  private Optional<DomainName> negative(Rcode outcome, Function<Proofs, List<OwnedSet>> proof) {
    rcode = outcome;
    add(authority, SoaSet.negative(zone), zone.name());
    proofs.map(proof).ifPresent(authority::addAll);
    return Optional.empty();
  }

  /// Adds a referral. The AA flag applies to the first name of the answer (RFC 1035, section
  /// 4.1.1), so it stays set if an alias led to the referral.
  private Optional<DomainName> refer(NameMatch.Delegation delegation) {
    authoritative = !answer.isEmpty();
    authority.add(new OwnedSet(delegation.cut(), delegation.nameServers()));
    proofs.map(signed -> signed.delegation(delegation.cut())).ifPresent(authority::addAll);
    additional.addGlue(delegation.cut(), delegation.nameServers());
    return Optional.empty();
  }

  private Optional<DomainName> redirect(DomainName name, NameMatch.Redirection redirection) {
    OwnedSet dname = new OwnedSet(redirection.owner(), redirection.dname());
    if (answer.stream().noneMatch(step -> isAt(step, RecordType.DNAME, dname.owner()))) {
      add(answer, dname, redirection.owner());
    }
    Optional<RecordSet> alias = synthesizeCname(name, redirection.owner(), redirection.dname());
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

  /// The CNAME that a DNAME at `owner` produces for `name` (RFC 6672, section 2.2): the ending
  /// `owner` is replaced by the DNAME's target. Returns empty if the result is too long for a name.
  private static Optional<RecordSet> synthesizeCname(
      DomainName name, DomainName owner, RecordSet dname) {
    byte[] ending = RdataNames.target(dname.rdata().getFirst()).toWire();
    byte[] wire = name.toWire();
    int kept = wire.length - owner.wireLength();
    if (kept + ending.length > DomainName.MAX_WIRE_OCTETS) {
      return Optional.empty();
    }
    byte[] replaced = new byte[kept + ending.length];
    System.arraycopy(wire, 0, replaced, 0, kept);
    System.arraycopy(ending, 0, replaced, kept, ending.length);
    return Optional.of(RecordSet.of(RecordType.CNAME, dname.ttlSeconds(), Rdata.of(replaced)));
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

  /// Collects the addresses of hosts that an answer names, if the zone has them.
  private static final class AdditionalAddresses {

    /// How many hosts are looked up for one answer. The client can query for the others.
    static final int MAX_HOSTS = 16;

    private final Zone zone;
    private List<OwnedSet> glue = List.of();
    private List<OwnedSet> addresses = List.of();

    AdditionalAddresses(Zone zone) {
      this.zone = zone;
    }

    List<OwnedSet> glue() {
      return glue;
    }

    List<OwnedSet> addresses() {
      return addresses;
    }

    /// Adds the addresses of the hosts that `set` names. Addresses below a zone cut are added only
    /// for name servers, because the zone has no authority there. The target of an SVCB or HTTPS
    /// record may have such records too, which the client needs next (RFC 9460, section 4.1).
    void addHosts(DomainName owner, RecordSet set) {
      if (RdataNames.host(owner, set.type(), set.rdata().getFirst()).isEmpty()) {
        return;
      }
      addresses = new ArrayList<>();
      boolean nameServers = set.type().equals(RecordType.NS);
      set.rdata().stream()
          .limit(MAX_HOSTS)
          .map(rdata -> RdataNames.host(owner, set.type(), rdata))
          .flatMap(Optional::stream)
          .distinct()
          .filter(host -> host.isWithin(zone.name()))
          .forEach(host -> {
            RecordSets contents = nameServers ? zone.contents(host) : authoritativeData(host);
            if (RdataNames.isService(set.type()) && !host.equals(owner)) {
              contents
                  .find(set.type())
                  .ifPresent(service -> addresses.add(new OwnedSet(host, service)));
            }
            addUnlessVaried(host, contents);
          });
    }

    /// Adds the addresses of a cut's name servers: as glue if they are below the cut, as additional
    /// addresses otherwise.
    void addGlue(DomainName cut, RecordSet nameServers) {
      glue = new ArrayList<>();
      addresses = new ArrayList<>();
      for (Rdata rdata : nameServers.rdata()) {
        DomainName host = RdataNames.target(rdata);
        if (host.isWithin(zone.name())) {
          if (host.isWithin(cut)) {
            add(glue, host, zone.contents(host));
          } else {
            addUnlessVaried(host, zone.contents(host));
          }
        }
      }
    }

    private RecordSets authoritativeData(DomainName host) {
      return switch (NameSearch.find(zone, host, RecordType.A)) {
        case NameMatch.Data data when data.source().equals(host) -> data.contents();
        case NameMatch.Data _,
            NameMatch.EmptyNonTerminal _,
            NameMatch.Delegation _,
            NameMatch.Redirection _,
            NameMatch.Nothing _ ->
            RecordSets.NONE;
      };
    }

    /// Resolvers cache the additional section for all their clients (RFC 7871, section 7.3.1), so
    /// it leaves out hosts with variants. Glue cannot be left out, and has the default rule.
    private void addUnlessVaried(DomainName host, RecordSets contents) {
      if (!contents.hasVariants()) {
        add(addresses, host, contents);
      }
    }

    private static void add(List<OwnedSet> section, DomainName host, RecordSets contents) {
      contents.find(RecordType.A).ifPresent(set -> section.add(new OwnedSet(host, set.variant(0))));
      contents
          .find(RecordType.AAAA)
          .ifPresent(set -> section.add(new OwnedSet(host, set.variant(0))));
    }
  }
}
