package dev.holdfast.server.explain;

import dev.holdfast.access.Area;
import dev.holdfast.dns.lookup.NameMatch;
import dev.holdfast.dns.lookup.Rcode;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.explain.FactCollector.Kind;
import dev.holdfast.server.journal.JournalPages;
import dev.holdfast.server.translation.Phrases;
import dev.holdfast.v1.ExplainResponse;
import dev.holdfast.v1.ExplainedName;
import dev.holdfast.v1.JournalGap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/// Builds the explanation of one query for one caller.
public final class Explanation {

  private static final int MAX_GAPS = 3;

  private final State state;
  private final String caller;
  private final Query query;

  /// @param state with its clock at the time of the call
  public Explanation(State state, String caller, Query query) {
    this.state = state;
    this.caller = caller;
    this.query = query;
  }

  /// Explains the present answer.
  public ExplainResponse.Builder ofPresent() {
    Route route = Route.of(state.zones(), query.visible(state), query, this::isReadable);
    Set<String> nextSteps = new LinkedHashSet<>();
    ExplainResponse.Builder response =
        describe(
            route,
            nextSteps,
            (hop, findings) -> {
              new HorizonFacts(state, query, hop, findings).add();
              new HealthFacts(state, query, hop, findings).add();
              new HoldFacts(state, caller, hop, findings).add();
              new EditFacts(state, hop, findings).add();
            });
    if (nextSteps.isEmpty()) {
      nextStep(route).ifPresent(nextSteps::add);
    }
    return response
        .setSummary(
            Phrases.sentence("%s answers with %s".formatted(question(route), result(route))))
        .addAllNextSteps(nextSteps);
  }

  /// Explains the answer of an earlier time.
  public ExplainResponse.Builder ofPast(JournalPages journal, Instant time) {
    PastRecords records = new PastRecords(state, journal, time);
    Route route = PastRoute.of(records, query, this::isReadable);
    List<String> warnings = warnings(records.gaps());
    if (route.hops().stream().anyMatch(it -> query.isHiddenFromClient(it.apex()))) {
      warnings.add(
          "The audit log does not show which zones were private. This is the answer of a zone that is hidden from this client at present.");
    }
    Set<DomainName> guessed = records.guessed();
    boolean isUnknown =
        route.hops().isEmpty()
            ? !guessed.isEmpty()
            : route.hops().stream().anyMatch(it -> guessed.contains(it.owner().owner()));
    if (isUnknown) {
      return response(route)
          .setUncertain(true)
          .setSummary(
              "The audit log does not show what %s answered at %s."
                  .formatted(question(route), Phrases.time(time)))
          .addAllWarnings(warnings)
          .addNextSteps(
              Advice.command(
                  "'holdfast records history %s' shows the changes that are known.", query.name()));
    }
    boolean isUncertain = !guessed.isEmpty();
    return describe(
            route, new HashSet<>(), (hop, findings) -> new PastFacts(records, hop, findings).add())
        .setUncertain(isUncertain)
        .addAllWarnings(warnings)
        .setSummary(
            Phrases.sentence(
                "At %s, %s %s with %s"
                    .formatted(
                        Phrases.time(time),
                        question(route),
                        isUncertain ? "probably answered" : "answered",
                        result(route))));
  }

  private static List<String> warnings(Collection<JournalGap> gaps) {
    List<String> warnings = new ArrayList<>();
    gaps.stream().limit(MAX_GAPS).forEach(it -> warnings.add(Phrases.sentence(Phrases.gap(it))));
    if (gaps.size() > MAX_GAPS) {
      warnings.add("These are only the first %d of %d gaps.".formatted(MAX_GAPS, gaps.size()));
    }
    return warnings;
  }

  private ExplainResponse.Builder response(Route route) {
    return ExplainResponse.newBuilder()
        .setType(TypeText.print(route.type()))
        .setName(query.name().toString());
  }

  private boolean isReadable(DomainName name) {
    return Permissions.mayRead(state, caller, new Area.Name(name));
  }

  /// @param details adds the facts that the records alone do not show
  private ExplainResponse.Builder describe(
      Route route, Set<String> nextSteps, BiConsumer<Route.Hop, FactCollector> details) {
    ExplainResponse.Builder response =
        response(route).setRcode(route.rcode().map(Rcode::name).orElse(""));
    for (Route.Hop hop : route.hops()) {
      FactCollector findings = new FactCollector(hop.visit().name(), nextSteps);
      new RecordFacts(query, hop, findings).add();
      details.accept(hop, findings);
      response.addNames(findings.build());
      if (hop.leg() == Route.Leg.RESPONSE) {
        hop.visit()
            .answered()
            .forEach(it ->
                response.addAnswer(RecordSetMessages.message(it.owner().toString(), it.set())));
      }
    }
    route
        .stop()
        .ifPresent(it -> response.addNames(describe(it, new FactCollector(it.name(), nextSteps))));
    route.types().stream()
        .filter(it -> !it.equals(route.type()))
        .map(TypeText::print)
        .forEach(response::addOtherTypes);
    return response;
  }

  private static ExplainedName describe(Route.Stop stop, FactCollector findings) {
    switch (stop.cause()) {
      case HIDDEN ->
          findings.fact(
              Kind.HIDDEN, "You lack the role reader for the records that answer for this name");
      case PRIVATE ->
          findings.fact(
              Kind.PRIVATE,
              "The name is in a private zone, and the client is outside its networks");
      case LOOP ->
          findings.trouble(
              Kind.LOOP, "The aliases form a loop, or a chain that is too long for resolvers");
      case OUTSIDE ->
          findings.fact(
              Kind.OUTSIDE,
              "The name is in no zone of this store"
                  + switch (stop.leg()) {
                    case RESPONSE -> "";
                    case RESOLVER -> ", so resolvers ask other servers for it";
                    case ALIAS -> ", so the planners look up its addresses";
                  });
    }
    return findings.build();
  }

  private String question(Route route) {
    return query.name()
        + " "
        + TypeText.print(route.type())
        + query.client().map(it -> " for " + it).orElse("");
  }

  /// What the client gets, as the end of a sentence.
  private String result(Route route) {
    if (route.end().isEmpty()) {
      Route.Stop stop = route.stop().orElseThrow();
      String alias = "a CNAME that leads to " + stop.name();
      return switch (stop.cause()) {
        case LOOP -> "CNAMEs that lead to no records";
        case OUTSIDE -> route.hops().isEmpty() ? "REFUSED: the name is in no zone" : alias;
        case PRIVATE -> route.hops().isEmpty() ? "REFUSED: its zone is private" : alias;
        case HIDDEN -> route.hops().isEmpty() ? "records that you may not read" : alias;
      };
    }
    Route.Hop end = route.end().get();
    if (end.rcode() == Rcode.YXDOMAIN) {
      return "YXDOMAIN: the redirected name would be too long";
    }
    return switch (end.visit().match()) {
      case NameMatch.Nothing _ ->
          end.leg() == Route.Leg.RESPONSE
              ? "NXDOMAIN: there is no name " + end.visit().name()
              : "a CNAME that leads to the missing name " + end.visit().name();
      case NameMatch.Delegation it -> "a referral to the name servers of " + it.cut();
      case NameMatch.Data _, NameMatch.EmptyNonTerminal _, NameMatch.Redirection _ ->
          end.visit().answered().isEmpty()
              ? "no records"
              : records(end)
                  + (route.hops().stream().anyMatch(this::drawsTarget)
                      ? ", if the likeliest CNAME is drawn"
                      : "");
    };
  }

  private boolean drawsTarget(Route.Hop hop) {
    return hop.leg() != Route.Leg.ALIAS
        && hop.type().equals(RecordType.CNAME)
        && hop.answered(query).size() > 1;
  }

  private static String records(Route.Hop end) {
    RecordSet set = end.visit().answered().getLast().set();
    return "%s%s (TTL %d)"
        .formatted(
            set.isWeighted() && set.answerable() > 1 ? "one of " : "",
            Phrases.values(set.type(), set.answered()),
            set.ttlSeconds());
  }

  /// The step for a route that reaches no records, if nothing that waits or is held explains that.
  private static Optional<String> nextStep(Route route) {
    if (route.stop().isEmpty()) {
      return Optional.of(route.hops().getLast().visit())
          .filter(it -> it.match() instanceof NameMatch.Nothing)
          .map(it ->
              "If %s should exist, add it to its plan file, or use 'holdfast records put'."
                  .formatted(it.name()));
    }
    return switch (route.stop().get().cause()) {
      case HIDDEN, PRIVATE -> Optional.empty();
      case LOOP -> Optional.of("Point one of these aliases at a name that has records.");
      case OUTSIDE ->
          Optional.of("Check the spelling of the name. 'holdfast zone list' shows the zones.")
              .filter(_ -> route.hops().isEmpty());
    };
  }
}
