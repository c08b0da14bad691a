package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Seconds;
import dev.holdfast.cli.console.TypedValues;
import dev.holdfast.cli.console.WeightedValues;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import dev.holdfast.v1.RecordSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Puts one record set in place.
@Command(
    name = "put",
    description = {
      "Creates or replaces the record set (RRset) of one name and type.",
      "To keep its present values, use 'records add'.",
      "Record sets of other types stay, with one exception: a CNAME replaces the name's"
          + " addresses, and addresses replace its CNAME.",
      "If the values repeat the answer of a record set with pools or an ALIAS, only its TTL changes, and it still fails over. Other values replace the pools. The command prints what it has removed and added."
    },
    footer = {
      "  holdfast records put api.eu.example. 60 A 192.0.2.1 192.0.2.2",
      "  holdfast records put api.eu.example. 60 A 192.0.2.1=10 192.0.2.2=90",
      "  holdfast records put eu.example. 300 MX '10 mail.eu.example.' --reason 'new mail host'",
      "  holdfast records put eu.example. 300 TXT 'v=spf1 mx -all'",
      "  holdfast records put api.eu.example. 60 A 192.0.2.3 --if-generation 17"
    })
public final class PutRecords extends ClusterCommand {

  @Parameters(index = "0", paramLabel = "NAME", description = "The DNS name.")
  private String name;

  @Parameters(
      index = "1",
      converter = Seconds.class,
      paramLabel = "TTL",
      description = "The TTL, in seconds or with the units s, m, h, d and w, such as 300 or 1h30m.")
  private int ttlSeconds;

  @Parameters(
      index = "2",
      paramLabel = "TYPE",
      description = "The type of the records, such as A, AAAA, CNAME or TXT.")
  private String type;

  @Parameters(
      index = "3..*",
      arity = "1..*",
      paramLabel = "VALUE",
      description =
          "The value of each record, as one argument. Write names in full, with their final dot. A TXT value is one text, unless it begins with a double quote as in a zone file."
              + " An address may have a weight from 0 to 65535, as in"
              + " 192.0.2.1=10. Each query is then answered with one address, which is chosen by"
              + " weight.")
  private List<String> values;

  @Option(
      names = "--replace",
      description = "Also delete all other record sets of the name, in the same step.")
  private boolean replace;

  @Option(
      names = "--static",
      description =
          "Replace the pools or the ALIAS of the record set even if the values repeat its answer. The name then does not fail over until 'holdfast records give-back'.")
  private boolean isStatic;

  @Mixin private PreconditionOptions preconditions = new PreconditionOptions();
  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private WriteOverrides overrides = new WriteOverrides();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    RecordSet.Builder set =
        RecordSet.newBuilder().setName(name).setType(type).setTtlSeconds(ttlSeconds);
    WeightedValues.read(values, set);
    RecordType known = TypedValues.type(type);
    List<String> meant = TypedValues.read("VALUE", known, set.getValuesList());
    set.clearValues().addAllValues(meant);
    PutRecordSetsRequest request =
        PutRecordSetsRequest.newBuilder()
            .setHeader(warnings.in(change.headerOfAct()))
            .addRecordSets(set)
            .setMakeStatic(isStatic)
            .addAllPreconditions(preconditions.of(name))
            .addAllOverrideIds(overrides.ids())
            .build();
    overrides.check(request.getHeader(), dryRun.isAsked());
    if (dryRun.isAsked()) {
      return DryRun.show(console, new Replacement(request).preview(client, replace));
    }
    PutRecordSetsResponse response =
        overrides.send(client, console, request, it -> put(new Replacement(it), client));
    console.show(
        response,
        () ->
            EffectText.after(
                "%s is live at %s by generation %d."
                    .formatted(type, name, response.getGeneration()),
                response.getHeader()));
    return ExitCode.DONE;
  }

  private PutRecordSetsResponse put(Replacement replacement, HoldfastClient client) {
    try {
      return replace ? replacement.putAlone(client) : replacement.put(client);
    } catch (RefusedException refused) {
      if (!Replacement.isAboutAlias(refused.refusals())) {
        throw refused;
      }
      throw CommandException.refused(
          "%s%n%s"
              .formatted(
                  ErrorReport.line(refused.refusals().getFirst()),
                  AliasAdvice.on(replacement.recordSet(), client)));
    }
  }
}
