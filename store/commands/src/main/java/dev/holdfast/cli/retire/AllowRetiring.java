package dev.holdfast.cli.retire;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.RetirementTerms;
import dev.holdfast.v1.SetRetirementRequest;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/// Gives or changes a permission.
@Command(
    name = "allow",
    description = {
      "Permits the store to retire names in a zone, or at and below a suffix.",
      "The permission never covers an apex, a name that is still in plan files, a name server of"
          + " the zone, or the target of a live alias. A name that has left the files also stays"
          + " while an MX, SRV, NS, HTTPS or SVCB record of the store points to it. While the"
          + " plan files lack more names than the budget, or half of the zone, none of them is"
          + " deleted."
    },
    footer = {
      "  holdfast retire allow eu.example. --delay 1h --budget 20/1d",
      "  holdfast retire allow apps.eu.example. --delay 10m --budget 50/1h"
    })
final class AllowRetiring extends ClusterCommand {

  private static final Pattern BUDGET = Pattern.compile("\\s*([0-9]{1,9})\\s*/\\s*(\\S+)\\s*");

  @Parameters(paramLabel = "SUFFIX", description = "A zone, or a name within one.")
  private String suffix = "";

  @Option(
      names = "--delay",
      paramLabel = "TIME",
      defaultValue = "1h",
      converter = Durations.Positive.class,
      description =
          "How long to wait before a name is deleted, counted from when the version of the plan"
              + " files without that name is fully applied. Default: ${DEFAULT-VALUE}.")
  private Duration delay;

  @Option(
      names = "--budget",
      paramLabel = "NAMES/TIME",
      required = true,
      converter = Budgets.class,
      description =
          "How many names may be deleted within a time, such as 10/1d. The maximum is 1000 names.")
  private RetirementTerms budget;

  @Mixin private ChangeOptions change = new ChangeOptions();

  static final class Budgets implements ITypeConverter<RetirementTerms> {
    @Override
    public RetirementTerms convert(String text) {
      Matcher parts = BUDGET.matcher(text);
      if (!parts.matches()) {
        throw new TypeConversionException(
            "'%s' is not a budget; write a number of names and a time, such as 10/1d"
                .formatted(text));
      }
      return RetirementTerms.newBuilder()
          .setBudget(Integer.parseInt(parts.group(1)))
          .setWindow(TimeMessages.message(new Durations.Positive().convert(parts.group(2))))
          .build();
    }
  }

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    RetirementTerms terms = budget.toBuilder().setDelay(TimeMessages.message(delay)).build();
    console.show(
        client
            .retirements()
            .set(
                SetRetirementRequest.newBuilder()
                    .setHeader(change.header())
                    .setSuffix(suffix)
                    .setTerms(terms)
                    .build()),
        () ->
            "Names under %s are deleted %s after they have left the plan files, at most %d within %s. 'holdfast drift' lists those that have left already."
                .formatted(
                    suffix,
                    Times.print(terms.getDelay()),
                    terms.getBudget(),
                    Times.print(terms.getWindow())));
    return ExitCode.DONE;
  }
}
