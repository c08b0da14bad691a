package dev.holdfast.cli.records;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.TypedValues;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.RecordType;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Removes values from a record set.
@Command(
    name = "remove",
    description = {
      "Removes values from a record set, and keeps its other values.",
      "It succeeds if the values are not there. It uses compare-and-swap, so the values that other clients add at the same time all stay.",
      "Removing the last value deletes the record set, under the same guards as 'records delete'. The command refuses a record set with pools, weights, variants or an ALIAS."
    },
    footer = {
      "  holdfast records remove eu.example. TXT 'site-verification=4f1c'",
      "  holdfast records remove api.eu.example. A 192.0.2.3 --reason 'the server is retired'"
    })
final class RemoveValues extends ValueEdit {

  @Parameters(index = "0", paramLabel = "NAME", description = "The DNS name.")
  private String name;

  @Parameters(
      index = "1",
      paramLabel = "TYPE",
      description = "The type of the record set, such as A, MX or TXT.")
  private String type;

  @Parameters(
      index = "2..*",
      arity = "1..*",
      paramLabel = "VALUE",
      description = "Each value as one argument, as for 'records put'.")
  private List<String> values;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    if (type.matches("[0-9].*")) {
      throw CommandException.usage(
          "TYPE: 'records remove' takes no TTL; leave out '%s'.".formatted(type));
    }
    RecordType known = TypedValues.type(type);
    List<String> meant = values(known, values);
    return edit(
        client,
        console,
        name,
        known,
        live -> live.removing(meant),
        "%s %s does not have %s, so there was nothing to remove."
            .formatted(name, TypeText.print(known), String.join(" or ", meant)));
  }
}
