package dev.holdfast.cli.records;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.TypedValues;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Adds values to a record set.
@Command(
    name = "add",
    description = {
      "Adds values to a record set, and keeps its other values.",
      "It creates the record set if there is none, and succeeds if the values are there already. It uses compare-and-swap, so the values that other clients add at the same time all stay.",
      "It refuses a record set with pools, weights, variants or an ALIAS."
    },
    footer = {
      "  holdfast records add eu.example. TXT 'site-verification=4f1c'",
      "  holdfast records add api.eu.example. 5m A 192.0.2.3 --reason 'a third server'"
    })
public final class AddValues extends ValueEdit {

  @Parameters(index = "0", paramLabel = "NAME", description = "The DNS name.")
  private String name;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "[TTL] TYPE VALUE...",
      hideParamSyntax = true,
      description =
          "The type, such as A, MX or TXT, and each value as one argument, as for 'records put'. A TTL, such as 300 or 1h, applies to the whole record set. Without one, the record set keeps its TTL, and a new one gets "
              + LiveValues.DEFAULT_TTL_SECONDS
              + ".")
  private List<String> words;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    // No type begins with a digit.
    Optional<Integer> ttlSeconds =
        Optional.of(words.getFirst())
            .filter(it -> it.matches("-?[0-9].*"))
            .map(it -> TypedValues.ttl("TTL", it));
    List<String> rest = words.subList(ttlSeconds.isPresent() ? 1 : 0, words.size());
    if (rest.size() < 2) {
      throw CommandException.usage(
          "Give a type and at least one value, as in 'holdfast records add NAME A 192.0.2.1'.");
    }
    RecordType type = TypedValues.type(rest.getFirst());
    List<String> values = values(type, rest.subList(1, rest.size()));
    return edit(
        client,
        console,
        name,
        type,
        live -> live.adding(values, ttlSeconds),
        "%s %s has %s already."
            .formatted(
                name, TypeText.print(type), values.size() == 1 ? "this value" : "these values"));
  }
}
