package dev.holdfast.server.explain;

import dev.holdfast.dns.lookup.NameMatch;
import dev.holdfast.dns.subnet.ClientSubnet;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.subnet.VariantSelector;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.explain.FactCollector.Kind;
import dev.holdfast.server.translation.Phrases;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The facts that follow from the records of one name: how the lookup has found them, and which of
/// them the client gets.
record RecordFacts(Query query, Route.Hop hop, FactCollector findings) {

  void add() {
    switch (hop.visit().match()) {
      case NameMatch.Data _ -> addData();
      case NameMatch.Nothing _ ->
          findings.trouble(
              Kind.NO_SUCH_NAME,
              "Zone %s has no records at this name, and no wildcard covers it"
                  .formatted(hop.apex()));
      case NameMatch.EmptyNonTerminal _ ->
          findings.trouble(
              Kind.NO_RECORDS,
              "The name has no records. Names below it have some, so it exists, and no wildcard answers for it");
      case NameMatch.Delegation(DomainName cut, RecordSet servers) ->
          findings.fact(
              Kind.DELEGATION,
              "%s is delegated to %s"
                  .formatted(cut, Phrases.values(RecordType.NS, servers.rdata())));
      case NameMatch.Redirection(DomainName owner, RecordSet dname) ->
          findings.fact(
              Kind.DNAME,
              "A DNAME redirects all names below %s to %s"
                  .formatted(owner, Phrases.values(RecordType.DNAME, dname.rdata())));
    }
    if (!hop.owner().wanted().isEmpty()) {
      findings.message().setOwner(hop.owner().owner().toString());
    }
    hop.alias()
        .ifPresent(
            it -> findings.fact(Kind.ALIAS, "The name copies the addresses of " + it.target()));
    hop.pooled().ifPresent(this::addPools);
  }

  private void addData() {
    if (hop.visit().isOfWildcard()) {
      findings.fact(
          Kind.WILDCARD,
          "The name has no records of its own, so %s answers".formatted(hop.visit().owner()));
    }
    if (hop.visit().answered().isEmpty()) {
      findings.add(
          Kind.NO_RECORDS,
          "The name has no %s records".formatted(TypeText.print(hop.type())),
          hop.pooled().isPresent());
      return;
    }
    String values = Phrases.values(hop.type(), hop.visit().answered().getFirst().set().answered());
    if (hop.type().equals(RecordType.CNAME)) {
      findings.fact(Kind.CNAME, "A CNAME leads to " + values);
    } else if (hop.set().isEmpty()) {
      findings.fact(Kind.STATIC, "The nodes make these records from the settings of the zone");
    } else if (!hop.owner().definition().has(hop.type())) {
      findings.fact(
          Kind.STATIC,
          (hop.type().isAddress() && hop.owner().pools().isEmpty()
                  ? "The records have no health check: "
                  : "The stored records are ")
              + values);
    }
    hop.set().filter(RecordSet::hasVariants).ifPresent(it -> findings.fact(Kind.RULE, rule(it)));
    hop.set()
        .map(it -> it.variant(query.variantOf(it)))
        .filter(RecordSet::isWeighted)
        .ifPresent(this::addWeights);
  }

  private String rule(RecordSet set) {
    if (query.client().isEmpty()) {
      return "The default rule answers, because no client is given. Other rules are for "
          + Phrases.list(set.conditions().stream().map(it -> Excerpt.of(it.toString())).toList());
    }
    Network client = query.client().get();
    GeoIpTable places = query.places();
    VariantSelector selector = new VariantSelector(set);
    VariantSelector.Choice choice = selector.choose(client, places);
    if (choice.variant() > 0) {
      return "Rule %d answers, because %s is in %s"
          .formatted(choice.variant(), client, selector.matched(choice, client, places));
    }
    String catchAll = "The default rule answers, because no other rule matches " + client;
    if (set.conditions().stream().allMatch(it -> it.places().isEmpty())) {
      return catchAll;
    }
    String place = places.describe(ClientSubnet.of(client));
    return places.builtAt().isEmpty()
        ? catchAll + ". The node has no GeoIP database (dns.places), so only subnets can match"
        : catchAll + ". Its location is " + (place.isEmpty() ? "unknown" : place);
  }

  private void addWeights(RecordSet set) {
    List<String> weights =
        IntStream.range(0, set.rdata().size())
            .mapToObj(
                i -> RdataText.print(set.type(), set.rdata().get(i)) + "=" + set.weights().get(i))
            .toList();
    findings.fact(
        Kind.WEIGHTS,
        "Each response has one value, drawn by weight: "
            + Phrases.list(weights)
            + (set.type().isAddress() ? "" : ". This explanation follows the likeliest"));
  }

  private void addPools(PooledSet set) {
    List<Rdata> answered = hop.answered(query);
    for (Pool pool : hop.pools(query)) {
      Map<Boolean, List<Rdata>> byUse =
          pool.members().stream()
              .map(Pool.Member::value)
              .collect(Collectors.partitioningBy(answered::contains));
      String used = Phrases.values(set.type(), byUse.get(true));
      String unused = Phrases.values(set.type(), byUse.get(false));
      List<Rdata> off =
          pool.members().stream()
              .filter(it -> it.status() == Pool.Status.DOWN)
              .map(Pool.Member::value)
              .toList();
      String use =
          used.isEmpty()
              ? "is not in use; it has " + unused
              : "answers with " + used + (unused.isEmpty() ? "" : ", and not with " + unused);
      findings.fact(
          Kind.POOL,
          Phrases.sentence("Pool '%s' %s".formatted(Excerpt.of(pool.name()), use))
              + (off.isEmpty()
                  ? ""
                  : " The status 'down' switches off " + Phrases.values(set.type(), off)));
    }
  }
}
