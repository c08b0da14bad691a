package dev.holdfast.golden;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Zone;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Writes what a step did, as the golden scripts show it.
final class StepText {

  private StepText() {}

  static List<String> lines(Step step) {
    List<String> lines = new ArrayList<>();
    lines.add(
        (step.reply().repeat() ? "repeated: " : "")
            + outcome(step.reply().outcome())
            + " (revision %d)".formatted(step.reply().revision()));
    switch (step.reply().outcome()) {
      case Outcome.Refused refused -> refused.refusals().forEach(r -> lines.add(refusal(r)));
      case Outcome.PlanEnacted enacted -> enacted.refused().forEach(r -> lines.add(refusal(r)));
      case Outcome.EnactmentReported reported ->
          reported.refused().forEach(r -> lines.add(refusal(r)));
      default -> {
        // Nothing to add.
      }
    }
    for (Event event : step.events()) {
      if (event instanceof Event.EndpointChanged changed) {
        DomainName name = step.state().zones().nameIn(changed.zone(), changed.owner());
        lines.add("    " + endpoint(name, changed.endpoint()));
      }
    }
    return lines;
  }

  private static String outcome(Outcome outcome) {
    return switch (outcome) {
      case Outcome.PlanOpened o -> "plan %d opened".formatted(o.generation());
      case Outcome.RecordSetsStaged o ->
          "plan %d has %d chunks, %d endpoints, %d record sets"
              .formatted(o.generation(), o.chunks(), o.endpoints(), o.recordSets());
      case Outcome.PlanSealed o ->
          "plan %d sealed with %d endpoints".formatted(o.generation(), o.endpoints());
      case Outcome.PlanEnacted o ->
          "plan %d: %d enacted, %d already live, %d refused"
              .formatted(o.generation(), o.enacted(), o.alreadyLive(), o.refused().size());
      case Outcome.RolledBack o ->
          "%d rolled back as generation %d%s"
              .formatted(o.endpoints(), o.generation(), o.frozen() ? ", frozen" : "");
      case Outcome.RecordSetsPut o -> "put as generation %d".formatted(o.generation());
      case Outcome.RecordSetsDeleted o ->
          "%d record sets deleted as generation %d".formatted(o.recordSets(), o.generation());
      case Outcome.Transacted o ->
          "%s: %d changed as generation %d"
              .formatted(o.held() ? "then" : "else", o.endpoints(), o.generation());
      case Outcome.CleanedUp o ->
          "cleaned %s, spared %s"
              .formatted(
                  o.cleaned(),
                  o.spared().stream()
                      .map(s -> s.generation() + " " + s.because())
                      .collect(Collectors.joining(", ", "[", "]")));
      case Outcome.PlanAbandoned o -> "plan %d abandoned".formatted(o.generation());
      case Outcome.EnactmentClaimed o ->
          "plan %d claimed for %s until %s".formatted(o.generation(), o.target(), o.expiresAt());
      case Outcome.EnactmentReported o ->
          "plan %d at %s: %d reported, %d before, %d refused"
              .formatted(
                  o.generation(),
                  o.target(),
                  o.reported(),
                  o.alreadyReported(),
                  o.refused().size());
      case Outcome.TargetForgotten o -> "target %s forgotten".formatted(o.target());
      case Outcome.BackendsReported o -> "%d backends went up or down".formatted(o.changed());
      case Outcome.PlannerReported _ -> "planner reported";
      case Outcome.PlannerForgotten _ -> "planner forgotten";
      case Outcome.Frozen o -> "%d frozen".formatted(o.subjects());
      case Outcome.Unfrozen o -> "%d unfrozen".formatted(o.subjects());
      case Outcome.Drained _,
          Outcome.Refreshed _,
          Outcome.GivenBack _,
          Outcome.RetirementSet _,
          Outcome.GateTried _,
          Outcome.Undrained _,
          Outcome.RollOutPolicySet _,
          Outcome.RollOutMoved _ ->
          outcome.summary();
      case Outcome.SourceJoined o ->
          "source " + o.source() + (o.isCertain() ? "" : ", only for the order");
      case Outcome.VersionsOffered o ->
          "%d refused, %d chosen, %d marked".formatted(o.refused(), o.chosen(), o.marked());
      case Outcome.VersionsAccepted _,
          Outcome.SourceForgotten _,
          Outcome.SourceBranchSet _,
          Outcome.MembersNoted _,
          Outcome.BackupReported _ ->
          outcome.summary();
      case Outcome.Retired o -> "retired " + o.names();
      case Outcome.OrphansReported o ->
          "retired "
              + o.retired()
              + (o.settled().isEmpty() ? "" : ", ignored " + o.settled())
              + o.nextDue().map(time -> ", report again at " + time).orElse("");
      case Outcome.GuardsSet o -> "guards of %s set".formatted(o.endpoint().orElse(o.zone()));
      case Outcome.HistoryLimitSet o ->
          "zone %s keeps %d contents".formatted(o.zone(), o.contents());
      case Outcome.OverrideGranted o -> "override %d granted".formatted(o.override());
      case Outcome.OverrideRevoked o -> "override %d revoked".formatted(o.override());
      case Outcome.ZoneCreated o -> "zone %s created".formatted(o.zone());
      case Outcome.ZoneImported o ->
          "zone %s imported: %d endpoints from plan %d"
              .formatted(o.zone(), o.endpoints(), o.generation());
      case Outcome.ZoneDeleted o -> "zone %s deleted".formatted(o.zone());
      case Outcome.AccessEnabled _ -> "access enabled";
      case Outcome.AccessDisabled _ -> "access disabled";
      case Outcome.RoleGranted o -> "%s is %s".formatted(o.grant().principal(), o.grant());
      case Outcome.RoleRevoked o ->
          "%s is no longer %s".formatted(o.grant().principal(), o.grant());
      case Outcome.TokenAdded o ->
          "token %s added%s"
              .formatted(o.token(), o.expiresAt().map(end -> ", valid until " + end).orElse(""));
      case Outcome.TokenRevoked o -> "token %s revoked".formatted(o.token());
      case Outcome.KeysChanged o -> o.summary();
      case Outcome.Refused _ -> "refused";
    };
  }

  private static String refusal(Refusal refusal) {
    return "  - " + refusal.message();
  }

  static String endpoint(DomainName owner, Endpoint endpoint) {
    return "%s generation %d: %s%s"
        .formatted(
            owner,
            endpoint.live().generation(),
            contents(endpoint.live().contents()),
            endpoint.history().stream()
                .map(past -> Long.toString(past.generation()))
                .collect(Collectors.joining(" ", " [before: ", "]")));
  }

  static String zone(Zone zone) {
    return "%s serial %s floor %d, %d endpoints"
        .formatted(zone.name(), zone.serial(), zone.floor(), zone.endpoints().size());
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static String contents(RecordSets contents) {
    return contents.isEmpty()
        ? "nothing"
        : contents.asList().stream().map(StepText::recordSet).collect(Collectors.joining(" and "));
  }

  private static String recordSet(RecordSet set) {
    StringBuilder text =
        new StringBuilder("%s %d %s".formatted(set.type(), set.ttlSeconds(), values(set)));
    for (int i = 0; i < set.variants().size(); i++) {
      text.append(" for %s %s".formatted(set.conditions().get(i), values(set.variant(i + 1))));
    }
    return text.toString();
  }

  private static String values(RecordSet set) {
    return IntStream.range(0, set.rdata().size())
        .mapToObj(i ->
            rdata(set, set.rdata().get(i)) + (set.isWeighted() ? "=" + set.weights().get(i) : ""))
        .collect(Collectors.joining(" "));
  }

  private static String rdata(RecordSet set, Rdata value) {
    try {
      return switch (set.type().toString()) {
        case "A", "AAAA" -> InetAddress.getByAddress(value.toBytes()).getHostAddress();
        case "CNAME", "DNAME", "NS", "PTR" -> DomainName.fromWire(value.toBytes()).toString();
        case "MX", "HTTPS", "SVCB" -> DomainName.fromWire(value.toBytes(), 2).toString();
        case "SRV" -> DomainName.fromWire(value.toBytes(), 6).toString();
        default -> new String(value.toBytes(), java.nio.charset.StandardCharsets.US_ASCII).trim();
      };
    } catch (UnknownHostException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
