package dev.holdfast.cli.connect;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.OutcomeUnknownException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.v1.GrantOverrideRequest;
import dev.holdfast.v1.NeededOverride;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RevokeOverrideRequest;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The overrides of a direct write. With `--override`, the write brings existing overrides. With
/// `--grant-override`, the command grants the override that the write turns out to need.
///
/// The command sends the write as it is. If guards refuse it, the command grants one ordinary
/// override for exactly those guards and names, and sends the write again. A refusal can hide
/// others, so this repeats with a wider override until the write passes, or until it is refused for
/// a cause that no override lifts. The override of a refused attempt is revoked, so none is left
/// over for another change.
public final class WriteOverrides {

  private static final String OPTION = "--override";
  private static final String GRANT_OPTION = "--grant-override";

  /// Long enough to send a large import.
  private static final Duration VALIDITY = Duration.ofMinutes(10);

  /// The note about a used override only counts the names if there are more.
  private static final int MAX_NAMED = 10;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = OPTION,
      arity = "0..1",
      split = ",",
      paramLabel = "ID",
      preprocessor = OverrideIds.class,
      description =
          "The ids of overrides that permit this change to break a guard, separated by commas."
              + " 'holdfast override grant' creates an override and prints its id. Without an ID,"
              + " the option is a deprecated form of --grant-override.")
  private List<Long> ids = new ArrayList<>();

  @Option(
      names = GRANT_OPTION,
      description =
          "Make the change even if guards refuse it. The command grants one override for the guards"
              + " and names that refuse, which needs --reason and the role operator.")
  private boolean isGrantAsked;

  private boolean hasWarned;

  /// Whether `--override` was given without an id, which is how release 0.5.0 asks for a grant.
  private boolean isBare() {
    return ids.isEmpty() && command.commandLine().getParseResult().hasMatchedOption(OPTION);
  }

  private boolean grants() {
    return isGrantAsked || isBare();
  }

  /// The ids that were given.
  public List<Long> ids() {
    return ids;
  }

  /// Refuses options with which no override can be granted, and warns of a bare `--override`.
  public void check(RequestHeader header, boolean isDryRun) {
    if (!grants()) {
      return;
    }
    if (!ids.isEmpty()) {
      throw CommandException.usage(
          "--grant-override grants a new override, and --override uses existing ones. Give only one of them.");
    }
    String given = isGrantAsked ? GRANT_OPTION : "--override without an id";
    if (isDryRun) {
      throw CommandException.usage(
          "--dry-run grants no override. Leave out %s to see the refusals, or pass an existing override with --override ID."
              .formatted(given));
    }
    if (header.getReason().isBlank()) {
      throw CommandException.usage(
          "%s needs --reason, which the store keeps with the override.".formatted(given));
    }
    if (isBare()) {
      warnOnce();
    }
  }

  private synchronized void warnOnce() {
    if (!hasWarned) {
      hasWarned = true;
      PrintWriter err = command.commandLine().getErr();
      err.println(
          "Warning: --override without an id is deprecated. It lifts every guard that refuses this change. Write --grant-override if you mean that.");
      err.flush();
    }
  }

  /// Sends `request`, which has the fields `header` and `override_ids`.
  @SuppressWarnings("unchecked")
  public <Q extends Message, R> R send(
      HoldfastClient client, Console console, Q request, Function<Q, R> call) {
    FieldDescriptor headerField = request.getDescriptorForType().findFieldByName("header");
    FieldDescriptor idsField = request.getDescriptorForType().findFieldByName("override_ids");
    return write(
        client,
        console,
        (RequestHeader) request.getField(headerField),
        (header, granted) -> {
          Message.Builder attempt = request.toBuilder().setField(headerField, header);
          if (grants()) {
            granted.forEach(id -> attempt.addRepeatedField(idsField, id));
          }
          return call.apply((Q) attempt.build());
        });
  }

  /// @param attempt makes the write with this header and these overrides
  public <R> R write(
      HoldfastClient client,
      Console console,
      RequestHeader header,
      BiFunction<RequestHeader, List<Long>, R> attempt) {
    check(header, false);
    return grants()
        ? new Attempts(client, console, header).run(attempt)
        : attempt.apply(header, ids);
  }

  /// The attempts of one write.
  private static final class Attempts {

    private final HoldfastClient client;
    private final Console console;
    private RequestHeader header;
    private NeededOverride lifted = NeededOverride.getDefaultInstance();
    private Optional<Long> override = Optional.empty();

    Attempts(HoldfastClient client, Console console, RequestHeader header) {
      this.client = client;
      this.console = console;
      this.header = header;
    }

    <R> R run(BiFunction<RequestHeader, List<Long>, R> attempt) {
      while (true) {
        try {
          R result = attempt.apply(header, override.stream().toList());
          override.ifPresent(this::report);
          return result;
        } catch (RefusedException refused) {
          revoke();
          lifted = widened(refused).orElseThrow(() -> refused);
          override = Optional.of(grant());
          // The store remembers the refusal under its request id, so the next attempt needs
          // another.
          header = header.toBuilder().clearRequestId().clearTriedFor().build();
        } catch (OutcomeUnknownException unknown) {
          override.ifPresent(id ->
              console.note(
                  "The write was sent with override %d. To retry it, give --override %1$d in place of --grant-override."
                      .formatted(id)));
          throw unknown;
        } catch (HoldfastException | CommandException failed) {
          revoke();
          throw failed;
        }
      }
    }

    /// Empty if a wider override would not help.
    private Optional<NeededOverride> widened(RefusedException refused) {
      Optional<NeededOverride> wider =
          OverrideAdvice.needed(refusals(refused))
              .map(more -> OverrideAdvice.union(List.of(lifted, more)))
              .filter(it -> !it.equals(lifted));
      if (wider.filter(it -> it.getEndpointsCount() > Limits.NAMES_PER_CALL).isPresent()) {
        throw CommandException.refused(
            "Guards refuse the change at more than %d names, which is the limit of one override. Nothing was changed. Split the change, or grant several overrides with 'holdfast override grant'."
                .formatted(Limits.NAMES_PER_CALL));
      }
      return wider;
    }

    /// An error has space for only a few refusals, and the stored outcome has more.
    private List<Refusal> refusals(RefusedException refused) {
      List<Refusal> all = new ArrayList<>(refused.refusals());
      if (refused.totalCount() > all.size() && !refused.requestId().isEmpty()) {
        all.addAll(client.outcome(refused.requestId()).getRefused().getRefusalsList());
      }
      return all;
    }

    private long grant() {
      return client
          .overrides()
          .grant(
              GrantOverrideRequest.newBuilder()
                  .setHeader(RequestHeader.newBuilder().setReason(header.getReason()))
                  .addAllRules(lifted.getRulesList())
                  .addAllEndpoints(lifted.getEndpointsList())
                  .setExpiresIn(TimeMessages.message(VALIDITY))
                  .build())
          .getOverride()
          .getId();
    }

    private void revoke() {
      override.ifPresent(id -> {
        try {
          client
              .overrides()
              .revoke(
                  RevokeOverrideRequest.newBuilder()
                      .setHeader(RequestHeader.newBuilder().setReason("its change was refused"))
                      .setId(id)
                      .build());
        } catch (HoldfastException failed) {
          console.note(
              "Override %d could not be revoked, and expires in %d minutes. %s"
                  .formatted(id, VALIDITY.toMinutes(), failed.getMessage()));
        }
      });
      override = Optional.empty();
    }

    private void report(long id) {
      console.note(
          "Override %d has lifted %s at %s"
              .formatted(
                  id,
                  String.join(", ", lifted.getRulesList()),
                  lifted.getEndpointsCount() <= MAX_NAMED
                      ? String.join(", ", lifted.getEndpointsList())
                      : lifted.getEndpointsCount() + " names."));
    }
  }
}
