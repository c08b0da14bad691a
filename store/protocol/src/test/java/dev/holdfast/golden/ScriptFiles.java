package dev.holdfast.golden;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads what plan files want in a golden script. Entries are separated by `;`, and the records of
/// an entry by `and`. An entry begins with one name, or with several that are separated by commas.
///
/// | record | meaning |
/// |---|---|
/// | `A 60 .1 .2` | static values |
/// | `A 60 .100 pool .1 .2 pool .8` | the record's own value, a pool and its fallback |
/// | `... pool .1=3 .2=up .3=down` | a weight, and the two statuses that need no check |
/// | `... for 10.0.0.0/8 pool .5` | the pools of a variant |
/// | `... policy keep-last 50%` | the policy and the least healthy share |
/// | `... rise 2` | another schedule of the checks |
/// | `ALIAS 60 lb.example.` | an ALIAS of both families |
/// | `ALIAS 60 lb.example. AAAA` | an ALIAS of one family |
/// | `TXT kept` | a type that the plan leaves as it is |
/// | `nothing` | no records |
final class ScriptFiles {

  private ScriptFiles() {}

  static List<Command.Desired> parse(String text) {
    List<Command.Desired> entries = new ArrayList<>();
    for (String entry : text.split("; ")) {
      String[] parts = entry.split(" ", 2);
      ScriptCommand.names(parts[0]).forEach(owner -> entries.add(entry(owner, parts[1])));
    }
    return entries;
  }

  private static Command.Desired entry(DomainName owner, String records) {
    List<RecordSet> sets = new ArrayList<>();
    List<PooledSet> pooled = new ArrayList<>();
    List<Alias> aliases = new ArrayList<>();
    List<RecordType> kept = new ArrayList<>();
    for (String text : records.split(" and ")) {
      List<String> words = List.of(text.split(" "));
      if (words.contains("ALIAS")) {
        List<RecordType> families =
            words.size() > 3
                ? List.of(RecordType.of(words.get(3)))
                : List.of(RecordType.A, RecordType.AAAA);
        for (RecordType type : families) {
          aliases.add(new Alias(type, Integer.parseInt(words.get(1)), DomainName.of(words.get(2))));
        }
      } else if (words.contains("pool")) {
        pooled.add(pooledSet(text));
        sets.add(pooled.getLast().whole());
      } else if (words.size() == 2 && words.getLast().equals("kept")) {
        kept.add(RecordType.of(words.getFirst()));
      } else if (!text.equals("nothing")) {
        sets.add(ScriptCommand.recordSet(words));
      }
    }
    return new Command.Desired(
        owner, RecordSets.of(sets), new Intent(new Definition(pooled, aliases), kept, false));
  }

  private static PooledSet pooledSet(String record) {
    String[] textAndRise = record.split(" rise ");
    String text = textAndRise[0];
    String[] poolsAndPolicy = text.split(" policy ");
    String[] variants = poolsAndPolicy[0].split(" for ");
    RecordSet own = ScriptCommand.recordSet(List.of(text.split(" pool ")[0].split(" ")));
    List<PooledSet.Rule> rules = new ArrayList<>();
    for (int i = 1; i < variants.length; i++) {
      Clients clients = new Clients(List.of(Network.of(variants[i].split(" ")[0])), List.of());
      rules.add(new PooledSet.Rule(clients, pools(own.type(), variants[i])));
    }
    FailurePolicy policy =
        poolsAndPolicy.length == 1 ? FailurePolicy.STANDARD : policy(poolsAndPolicy[1]);
    return new PooledSet(
        own,
        pools(own.type(), variants[0]),
        policy,
        rules,
        check(
            textAndRise.length == 1
                ? HealthCheck.Schedule.RISE
                : Integer.parseInt(textAndRise[1])));
  }

  private static HealthCheck.Options check(int rise) {
    return new HealthCheck.Options(
        HealthCheck.Protocol.TCP,
        80,
        "",
        "",
        new HealthCheck.Schedule(Optional.empty(), rise, HealthCheck.Schedule.FALL),
        Optional.empty());
  }

  private static FailurePolicy policy(String text) {
    String[] words = text.toUpperCase(Locale.ROOT).replace('-', '_').split("[ %]");
    return new FailurePolicy(Integer.parseInt(words[1]), FailurePolicy.Action.valueOf(words[0]));
  }

  private static List<Pool> pools(RecordType type, String variant) {
    return Stream.of(variant.split(" pool "))
        .skip(1)
        .map(pool -> Stream.of(pool.split(" ")).map(word -> member(type, word)).toList())
        .map(members -> new Pool("pool", members))
        .toList();
  }

  private static Pool.Member member(RecordType type, String word) {
    String[] parts = word.split("=");
    Rdata value = ScriptCommand.rdata(type, parts[0]);
    String option = parts.length == 1 ? "1" : parts[1];
    return switch (option) {
      case "up" -> new Pool.Member(value, 1, Pool.Status.UP);
      case "down" -> new Pool.Member(value, 1, Pool.Status.DOWN);
      default -> new Pool.Member(value, Integer.parseInt(option), Pool.Status.OBEY);
    };
  }
}
