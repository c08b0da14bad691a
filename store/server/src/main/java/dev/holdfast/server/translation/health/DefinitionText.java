package dev.holdfast.server.translation.health;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.Clients;
import dev.holdfast.record.Network;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints a definition in lines that can be compared one by one.
public final class DefinitionText {
  private DefinitionText() {}

  public record Line(int ttlSeconds, String type, String text) {}

  public static List<Line> lines(Definition definition) {
    List<Line> lines = new ArrayList<>();
    for (Alias alias : definition.aliases()) {
      lines.add(
          new Line(alias.ttlSeconds(), TypeText.print(alias.type()), "ALIAS of " + alias.target()));
    }
    for (PooledSet set : definition.pooled()) {
      texts(set)
          .forEach(text ->
              lines.add(new Line(set.lastResort().ttlSeconds(), TypeText.print(set.type()), text)));
    }
    return lines;
  }

  private static List<String> texts(PooledSet set) {
    List<String> texts = new ArrayList<>();
    for (Pool pool : set.allPools()) {
      texts.add(
          "pool %s: %s"
              .formatted(
                  pool.name(), joined(pool.members(), member -> member(set.type(), member))));
    }
    for (int number = 1; number <= set.rules().size(); number++) {
      Clients clients = set.conditions().get(number - 1);
      String conditions =
          Stream.concat(
                  clients.subnets().stream().map(Network::toString),
                  clients.places().stream().map(GeoLocation::code))
              .collect(Collectors.joining(", "));
      texts.add(
          "pools of rule %d (%s): %s"
              .formatted(number, conditions, joined(set.poolsOf(number), Pool::name)));
    }
    texts.add("pools of the catch-all: " + joined(set.pools(), Pool::name));
    RecordSet own = set.lastResort();
    texts.add(
        "own values: "
            + joined(own.rdata(), value -> RdataText.print(set.type(), value))
            + (own.isWeighted() ? " with weights " + joined(own.weights(), String::valueOf) : ""));
    texts.add(
        "policy: %s below %d%%"
            .formatted(word(set.policy().action()), set.policy().minHealthyPercent()));
    HealthCheck.Options check = set.check();
    texts.add(
        Stream.of(
                "check: " + check.protocol() + " port " + check.port(),
                check.host(),
                check.path(),
                check.schedule().toString(),
                check.capacity().map(Capacity::toString).orElse(""))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(", ")));
    return texts;
  }

  private static String member(RecordType type, Pool.Member member) {
    return RdataText.print(type, member.value())
        + (member.weight() == 1 ? "" : " weight " + member.weight())
        + (member.status() == Pool.Status.OBEY ? "" : " status " + word(member.status()));
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static <T> String joined(List<T> all, Function<T, String> text) {
    return all.stream().map(text).collect(Collectors.joining(", "));
  }
}
