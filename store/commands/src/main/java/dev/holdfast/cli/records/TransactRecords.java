package dev.holdfast.cli.records;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.TypedValues;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.textfile.TextFile;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Compares, then one change or another.
@Command(
    name = "transact",
    description = {
      "Runs an atomic transaction (compare-and-swap): compares live records, then changes them.",
      "FILE contains the API's message TransactRequest as JSON. If all of its"
          + " 'comparisons' are true, the store makes the change in 'then'. If not, it makes"
          + " the change in 'otherwise'. A TTL may have units, as in \"ttl_seconds\": \"1h\".",
      "The exit code is 0 in both cases, and the output shows which change was made."
          + " The exit code is 1 if a rule refused the change."
    },
    footer = {
      "  holdfast records transact move.json --reason 'api moves to the new address'",
      "",
      "  {\"comparisons\": [{\"name\": \"api.eu.example.\", \"generation\": 17}],",
      "   \"then\": {\"put\": [{\"name\": \"api.eu.example.\", \"type\": \"A\", \"ttl_seconds\":"
          + " 60,",
      "                     \"values\": [\"192.0.2.7\"]}],",
      "            \"delete\": [{\"name\": \"old.eu.example.\"}]}}"
    })
final class TransactRecords extends ClusterCommand {

  @Parameters(paramLabel = "FILE", description = "The file with the transaction, in JSON.")
  private Path file;

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private WriteOverrides overrides = new WriteOverrides();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    TransactRequest request =
        read(file)
            .setHeader(warnings.in(change.headerOfAct()))
            .addAllOverrideIds(overrides.ids())
            .build();
    overrides.check(request.getHeader(), dryRun.isAsked());
    if (dryRun.isAsked()) {
      return DryRun.show(client, console, OperatorAction.newBuilder().setTransact(request));
    }
    TransactResponse response =
        overrides.send(client, console, request, client.recordSets()::transact);
    console.show(response, () -> EffectText.after(text(response), response.getHeader()));
    return ExitCode.DONE;
  }

  private static TransactRequest.Builder read(Path file) throws IOException {
    TransactRequest.Builder request = TransactRequest.newBuilder();
    try {
      JsonFormat.parser().merge(withTtlsInSeconds(TextFile.read(file), file), request);
    } catch (InvalidProtocolBufferException wrong) {
      throw new CommandException(
          ExitCode.USAGE,
          "%s is not a valid transaction: %s".formatted(file, wrong.getMessage()),
          wrong);
    }
    return request;
  }

  /// The JSON of the API has no units, so a TTL such as `"1h"` is converted first.
  private static String withTtlsInSeconds(String json, Path file) {
    JsonElement request;
    try {
      request = JsonParser.parseString(json);
    } catch (JsonParseException _) {
      // The parser of the message reports the place of the error.
      return json;
    }
    for (String branch : List.of("then", "otherwise")) {
      if (request instanceof JsonObject fields
          && fields.get(branch) instanceof JsonObject change
          && change.get("put") instanceof JsonArray sets) {
        for (int i = 0; i < sets.size(); i++) {
          if (sets.get(i) instanceof JsonObject set) {
            convertTtl(set, "%s: %s.put[%d]".formatted(file, branch, i));
          }
        }
      }
    }
    return request.toString();
  }

  private static void convertTtl(JsonObject set, String place) {
    for (String key : List.of("ttl_seconds", "ttlSeconds")) {
      if (set.get(key) instanceof JsonPrimitive ttl
          && ttl.getAsString().matches("(?i).*[wdhms].*")) {
        set.addProperty(key, TypedValues.ttl(place + "." + key, ttl.getAsString()));
      }
    }
  }

  private static String text(TransactResponse response) {
    String branch =
        response.getComparisonsHeld()
            ? "All comparisons are true: 'then' was executed"
            : "Not all comparisons are true: 'otherwise' was executed";
    return response.getGeneration() == 0
        ? branch + " and changed nothing."
        : "%s and changed %s, by generation %d."
            .formatted(
                branch,
                Texts.counted(response.getEnactedCount(), "name"),
                response.getGeneration());
  }
}
