package dev.holdfast.cli.override;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.GrantOverrideResponse;
import dev.holdfast.v1.GrantedOverride;
import dev.holdfast.v1.NeededOverride;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/// Grants a permission.
@Command(
    name = "grant",
    description = {
      "Grants a temporary exception: changes may break the given guards at the given names.",
      "With --plan, the command finds the guards and names that refuse that plan, and the"
          + " enactors then make it live. The override serves only that version of the files. Add --rule, --at or both to lift only some of the plan's refusals.",
      "Without --plan, the command prints the id of the override. Pass that id to your change with"
          + " --override, or use --for-enactors if an enactor makes the change. No override"
          + " lets an older plan replace a newer one, or lifts a freeze.",
      "The rule fail-closed is a permanent permission. It lets the names with that failure"
          + " policy, at and below the given names in the same zone, lose their last address when"
          + " their backends die."
    },
    footer = {
      "  holdfast override grant --plan 17 --rule never-empty --at old.eu.example. --reason 'shut down'",
      "  holdfast override grant --plan 17 --reason 'the site has moved'",
      "  holdfast override grant --rule never-empty --at api.eu.example. --for 10m --reason"
          + " 'shut down'",
      "  holdfast override grant --rule never-empty --at old.eu.example. --for 1h --reason 'shut down'"
          + " --for-enactors",
      "  holdfast override grant --rule zone-not-empty --at eu.example. --for 1h --reason 'moved"
          + " out'",
      "  holdfast override grant --rule never-empty --at dhcp.example. --for ever --reason 'leases"
          + " end'",
      "  holdfast override grant --rule fail-closed --at www.eu.example. --reason 'clients try another region'"
    })
final class GrantOverride extends ClusterCommand {

  private static final Duration USUAL_TIME_FOR_PLAN = Duration.ofHours(1);

  @Option(
      names = "--plan",
      paramLabel = "GEN",
      description =
          "Lift guards for this sealed plan. Without --rule and --at, that lifts all guards that refuse the plan, including dead-answer. The stages of"
              + " a rollout still apply. 'holdfast plan diff GEN' shows the refusals first.")
  private Optional<Long> plan = Optional.empty();

  @Option(
      names = "--rule",
      split = ",",
      paramLabel = "RULE",
      completionCandidates = Liftable.class,
      description = "The guards that may be broken, separated by commas: ${COMPLETION-CANDIDATES}.")
  private List<String> rules = new ArrayList<>();

  @Option(
      names = "--at",
      split = ",",
      paramLabel = "NAME",
      description =
          "The names at which the override applies, separated by commas. For zone-not-empty,"
              + " signed-zone and max-endpoints-changed, name zones instead. An override of"
              + " never-empty also covers the DHCP leases below these names, that is, the names"
              + " with a DHCID record.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--for",
      converter = Validity.class,
      paramLabel = "TIME",
      description =
          "How long the override is valid, from 1s to 7d. For never-empty you can also give"
              + " 'ever': that override does not expire, but only permits DHCP leases to end. This option is required, except with --plan, whose default is 1h, and for fail-closed, whose default is 'ever'.")
  private Optional<Duration> time = Optional.empty();

  @Option(
      names = "--uses",
      paramLabel = "N",
      description =
          "How many changes may use the override. With --for-enactors, all slices of one"
              + " plan count as one change. Default: 1, or with --for-enactors one for each name.")
  private int uses;

  @Option(
      names = "--for-enactors",
      description =
          "Apply the override to every enactment of a plan, without --override. Enactors"
              + " use only overrides of this kind.")
  private boolean forEnactors;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description =
          "Why the guards may be broken. The store keeps this text with the override. This option is required.")
  private Optional<String> reason = Optional.empty();

  @Option(
      names = "--request-id",
      paramLabel = "ID",
      description =
          "Retry an attempt whose result is unknown, with the request id that it printed. The"
              + " retry is idempotent: the store makes the change only once, even if the earlier"
              + " attempt succeeded.")
  private String requestId = "";

  /// The guards that can be overridden, for help and completion.
  static final class Liftable implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Guards.LIFTABLE.iterator();
    }
  }

  /// A time, or `ever`.
  static final class Validity implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return text.equals("ever") ? Limits.WITHOUT_END : new Durations().convert(text);
    }
  }

  private boolean isWithoutEnd() {
    return time.map(Limits.WITHOUT_END::equals).orElse(true);
  }

  private boolean failsClosed() {
    return rules.contains(Guards.FAIL_CLOSED);
  }

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    requireOptions();
    return plan.isPresent()
        ? grantForPlan(client, console, plan.get())
        : grantForNames(client, console);
  }

  /// Which options are required depends on `--plan`.
  private void requireOptions() {
    List<String> missing = new ArrayList<>();
    if (plan.isEmpty() && rules.isEmpty()) {
      missing.add("'--rule=RULE'");
    }
    if (plan.isEmpty() && names.isEmpty()) {
      missing.add("'--at=NAME'");
    }
    if (reason.isEmpty()) {
      missing.add("'--reason=TEXT'");
    }
    if (!missing.isEmpty()) {
      throw CommandException.usage(
          "Missing required %s: %s. See 'holdfast override grant --help'."
              .formatted(missing.size() == 1 ? "option" : "options", String.join(", ", missing)));
    }
  }

  private ExitCode grantForPlan(HoldfastClient client, Console console, long generation) {
    if (uses != 0) {
      throw CommandException.usage("An override for a plan has one use. Leave out --uses.");
    }
    PlanRefusals refusals = new PlanRefusals(client, generation);
    String otherRefusals = "'holdfast plan diff %d' shows why.".formatted(generation);
    if (refusals.all().isEmpty()) {
      if (refusals.waitsAnyway()) {
        throw CommandException.refused(
            "Plan %d is refused or waits, but not for a guard that you can lift, so no override was granted. %s"
                .formatted(generation, otherRefusals));
      }
      console.show(
          GrantOverrideResponse.newBuilder().setHeader(refusals.header()),
          () -> "No guard refuses plan %d, so no override was granted.".formatted(generation));
      return ExitCode.DONE;
    }
    NeededOverride chosen =
        refusals
            .only(rules, names)
            .orElseThrow(() ->
                CommandException.refused(
                    "Plan %d has no refusal%s%s, so no override was granted. 'holdfast plan diff %1$d' shows its refusals."
                        .formatted(
                            generation,
                            rules.isEmpty() ? "" : " by " + String.join(" or ", rules),
                            names.isEmpty() ? "" : " at " + String.join(" or ", names))));
    GrantOverrideResponse response =
        client
            .overrides()
            .grant(
                GrantOverrideRequest.newBuilder()
                    .setHeader(ChangeOptions.header(reason.orElseThrow(), requestId))
                    .setPlan(generation)
                    .addAllRules(chosen.getRulesList())
                    .addAllEndpoints(chosen.getEndpointsList())
                    .setExpiresIn(TimeMessages.message(time.orElse(USUAL_TIME_FOR_PLAN)))
                    .build());
    GrantedOverride granted = response.getOverride();
    console.show(
        response,
        () ->
            "Override %d lifts %s at %s%nIt serves only the files of plan %d, until %s. Enactors use it by themselves."
                .formatted(
                    granted.getId(),
                    String.join(", ", granted.getRulesList()),
                    Texts.listed(granted.getEndpointsList(), false),
                    generation,
                    Times.print(granted.getExpiresAt())));
    if (refusals.waitsDespite(granted)) {
      console.note("A part of the plan still waits. " + otherRefusals);
    }
    return ExitCode.DONE;
  }

  private ExitCode grantForNames(HoldfastClient client, Console console) {
    if (time.isEmpty() && !failsClosed()) {
      throw CommandException.usage(
          "Missing required option: '--for=TIME'. Give the time for which the override is valid, such as --for 10m.");
    }
    GrantOverrideRequest.Builder request =
        GrantOverrideRequest.newBuilder()
            .setHeader(ChangeOptions.header(reason.orElseThrow(), requestId))
            .addAllRules(rules)
            .addAllEndpoints(names)
            .setUses(uses)
            .setForEnactors(forEnactors);
    if (isWithoutEnd()) {
      request.setWithoutEnd(true);
    } else {
      request.setExpiresIn(TimeMessages.message(time.orElseThrow()));
    }
    GrantOverrideResponse response = client.overrides().grant(request.build());
    console.show(response, () -> text(response.getOverride()));
    if (forEnactors && !isWithoutEnd() && !failsClosed()) {
      console.note(
          "It serves any plan that needs it, including one that already waits or that arrives later.");
    }
    return ExitCode.DONE;
  }

  private String text(GrantedOverride granted) {
    if (failsClosed()) {
      return "Override %d lets the names with the policy fail-closed at and below %s lose their last address when their backends die, until %s. It permits no edit."
          .formatted(
              granted.getId(),
              String.join(", ", granted.getEndpointsList()),
              isWithoutEnd() ? "it is revoked" : Times.print(granted.getExpiresAt()));
    }
    if (forEnactors && !isWithoutEnd()) {
      return "Override %d is granted until %s. Enactors use it by themselves, for at most %s."
          .formatted(
              granted.getId(),
              Times.print(granted.getExpiresAt()),
              Texts.counted(granted.getUsesLeft(), "plan"));
    }
    if (isWithoutEnd()) {
      return "Override %d lets DHCP leases end at and below %s until it is revoked. DNS updates use it; other changes name it with --override %d."
          .formatted(granted.getId(), String.join(", ", names), granted.getId());
    }
    return "Override %d is granted until %s; use it with --override %d."
        .formatted(granted.getId(), Times.print(granted.getExpiresAt()), granted.getId());
  }
}
