package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.TypedValues;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.PreviewActionResponse;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.TransactBranch;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import io.grpc.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The base of `records add` and `records remove`, which change some values of a record set and
/// keep the others.
///
/// The API replaces record sets whole. So the command reads the record set, and writes the result
/// in a transaction that holds only if the name is still as it was read (compare-and-swap).
/// Otherwise it starts again. Without the comparison, two clients that add a value at the same time
/// would each write a record set that lacks the value of the other.
///
/// The edit is idempotent by itself, so the commands have no `--request-id`.
abstract class ValueEdit extends ClusterCommand {

  private static final int MAX_BACKOFF_MILLIS = 200;

  @Option(names = "--reason", paramLabel = "TEXT", description = ChangeOptions.REASON_HELP)
  private String reason = "";

  @Mixin private WriteOverrides overrides = new WriteOverrides();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();
  @Mixin private DryRun dryRun = new DryRun();

  /// The typed values as the API reads them.
  static List<String> values(RecordType type, List<String> typed) {
    if (type.isAddress() && typed.stream().anyMatch(value -> value.contains("="))) {
      throw CommandException.usage(
          "VALUE: a single value cannot have a weight. Write weights in a plan file, or with 'holdfast records put'.");
    }
    return TypedValues.read("VALUE", type, typed);
  }

  /// @param change gives the change for the live record set, or nothing if that is as it should be
  /// @param unchanged the result if there is no change
  final ExitCode edit(
      HoldfastClient client,
      Console console,
      String name,
      RecordType type,
      Function<LiveValues, Optional<TransactBranch>> change,
      String unchanged) {
    RequestHeader header = warnings.in(ChangeOptions.headerOfAct(reason, ""));
    overrides.check(header, dryRun.isAsked());
    Attempts attempts = new Attempts(client, name, type, change);
    DeletionAdvice advice = new DeletionAdvice(client, LiveValues.key(name, type));
    try {
      if (dryRun.isAsked()) {
        return preview(attempts, advice, console, header, unchanged);
      }
      TransactResponse response =
          advice.around(() -> overrides.write(client, console, header, attempts::run));
      console.show(
          response,
          () ->
              response.getGeneration() == 0
                  ? unchanged
                  : EffectText.after(
                      "%s was changed by generation %d.".formatted(name, response.getGeneration()),
                      response.getHeader()));
      return ExitCode.DONE;
    } catch (InvalidInputException invalid) {
      if (!invalid.field().startsWith("then.put")) {
        throw invalid;
      }
      throw new CommandException(ExitCode.USAGE, "VALUE: " + invalid.problem(), invalid);
    }
  }

  private ExitCode preview(
      Attempts attempts,
      DeletionAdvice advice,
      Console console,
      RequestHeader header,
      String unchanged) {
    LiveValues live = attempts.read();
    Optional<TransactBranch> branch = attempts.change.apply(live);
    if (branch.isEmpty()) {
      console.show(
          PreviewActionResponse.newBuilder().setHeader(live.header()),
          () -> unchanged + "\n" + DryRun.NOTHING_CHANGED);
      return ExitCode.DONE;
    }
    OperatorAction action =
        OperatorAction.newBuilder()
            .setTransact(transaction(header, overrides.ids(), branch.get()))
            .build();
    return advice.show(console, attempts.client.cluster().preview(action));
  }

  private static TransactRequest.Builder transaction(
      RequestHeader header, List<Long> overrideIds, TransactBranch branch) {
    return TransactRequest.newBuilder()
        .setHeader(header)
        .addAllOverrideIds(overrideIds)
        .setThen(branch);
  }

  private final class Attempts {

    private final HoldfastClient client;
    private final String name;
    private final RecordType type;
    private final Function<LiveValues, Optional<TransactBranch>> change;

    Attempts(
        HoldfastClient client,
        String name,
        RecordType type,
        Function<LiveValues, Optional<TransactBranch>> change) {
      this.client = client;
      this.name = name;
      this.type = type;
      this.change = change;
    }

    LiveValues read() {
      return LiveValues.read(client, name, type);
    }

    /// Returns a response without a generation if there is nothing to change.
    TransactResponse run(RequestHeader header, List<Long> overrideIds) {
      Deadline deadline = Deadline.after(timeout().toNanos(), TimeUnit.NANOSECONDS);
      for (int attempt = 1; ; attempt++) {
        LiveValues live = read();
        Optional<TransactBranch> branch = change.apply(live);
        if (branch.isEmpty()) {
          return TransactResponse.newBuilder()
              .setHeader(live.header())
              .setComparisonsHeld(true)
              .build();
        }
        TransactResponse response =
            client
                .recordSets()
                .transact(
                    transaction(header, overrideIds, branch.get())
                        .addComparisons(live.unchanged())
                        .build());
        if (response.getComparisonsHeld()) {
          return response;
        }
        if (deadline.isExpired()) {
          throw CommandException.refused(
              "Other clients kept changing %s for %s, so nothing was changed. Run the command again, or give a longer --timeout."
                  .formatted(name, Durations.print(timeout())));
        }
        // Random pauses keep the clients that have lost from colliding again.
        int bound = Math.min(10 * attempt, MAX_BACKOFF_MILLIS);
        LockSupport.parkNanos(
            TimeUnit.MILLISECONDS.toNanos(ThreadLocalRandom.current().nextInt(bound)));
      }
    }
  }
}
