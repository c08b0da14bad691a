package dev.holdfast.cli.explain;

import com.google.protobuf.Timestamp;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.PastTimes;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.ALabelForm;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.ExplainRequest;
import dev.holdfast.v1.ExplainResponse;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Explains the answer to one DNS query.
@Command(
    name = "explain",
    description = {
      "Shows why a name has its answer, or what it answered at an earlier time.",
      "It follows the query through wildcards, aliases, rules and pools. At each name it shows"
          + " failed checks, drains, what waits or is held, and the last edit. Without a leader,"
          + " it shows the node's own replica."
    },
    footer = {
      "  holdfast explain www.eu.example.",
      "  holdfast explain www.eu.example. AAAA --client 198.51.100.7",
      "  holdfast explain www.eu.example. --at 2026-01-31T03:10:00Z"
    })
public final class Explain extends ClusterCommand {

  @Parameters(index = "0", paramLabel = "NAME", description = "The name in the query.")
  private String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TYPE",
      description =
          "The record type. Default: A, or another type of the name if it has no A records.")
  private String type = "";

  @Option(
      names = "--client",
      paramLabel = "ADDRESS",
      description =
          "Explain the answer for a client with this address or subnet, for GeoDNS,"
              + " split-horizon rules and private zones. Default: a client that no rule matches"
              + " and that gets all zones.")
  private String address = "";

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = PastTimes.class,
      description =
          "Explain the answer of this time from the audit log: an age such as 1h30m, or a time such as 2026-01-31T12:00:00Z. The exit code is 1 if a gap in the audit log makes the answer uncertain.")
  private Optional<Timestamp> at = Optional.empty();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ExplainRequest.Builder request =
        ExplainRequest.newBuilder()
            .setName(ALabelForm.orUnchanged(name))
            .setType(type)
            .setClient(address)
            .setRead(reading.message());
    if (request.getRead().getConsistency() != Consistency.CONSISTENCY_LOCAL) {
      // This lets a node without a leader read its own copy.
      request.getReadBuilder().clearConsistency();
    }
    at.map(Explain::endOfSecond).ifPresent(request::setAt);
    ExplainResponse response = client.explanations().explain(request.build());
    console.show(response, () -> ExplanationText.of(response));
    return response.getUncertain() ? ExitCode.REFUSED : ExitCode.DONE;
  }

  /// Commands print times in whole seconds. The printed time of a change must show the answer after
  /// it.
  private static Timestamp endOfSecond(Timestamp time) {
    return time.getNanos() == 0 ? time.toBuilder().setNanos(999_999_999).build() : time;
  }
}
