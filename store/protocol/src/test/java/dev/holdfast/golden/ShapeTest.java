package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.selection.Facts;
import dev.holdfast.protocol.selection.Shape;
import dev.holdfast.record.DomainName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: two names share a judgement only if they differ in nothing but their healthy addresses.
final class ShapeTest {

  private final ScriptStore store = new ScriptStore();
  private final ScriptAgents agents = new ScriptAgents(store);

  @ParameterizedTest
  @CsvSource({
    "pool .1 .2, pool .1 .3, .1=down, true",
    "pool .1 .2 for 10.0.0.0/8 pool .4, pool .1 .3 for 10.0.0.0/8 pool .5, .1=down, true",
    "pool .1 for 10.0.0.0/8 pool .4, pool .1 for 10.0.0.0/8 pool 10.0.0.1, .1=down, false",
    "pool .1 .2, pool .1 192.168.0.1, .1=down, true",
    "pool .1 .2, pool .1 .3, .2=down, false",
    "pool .1 .2, pool .1 .3, .2=7, false",
    "pool .1 .2, pool .1 .3, '.2,.3=down', false",
    "pool .1 .2, pool .1 .2=up, pass, false",
    "pool .1 pool .8, pool .1 pool .9, pass, false",
    "pool .1 .2, pool .1 .2 policy keep-last 50%, pass, false",
    "pool .1 for 10.0.0.0/8 pool .4, pool .1 for 10.0.0.0/8 pool .4=up, pass, false"
  })
  void namesAreAlikeOnlyIfTheSameRulesAndFactsDecide(
      String one, String other, String checks, boolean areAlike) {
    store.accept("ada", ScriptCommand.parse(store.state(), "create-zone example."));
    agents.deploy(
        GoldenScriptTest.withWholeAddresses(
            "a.example. A 60 .100 %s; b.example. A 60 .100 %s".formatted(one, other)));
    agents.report(GoldenScriptTest.withWholeAddresses(" " + checks).strip());

    assertThat(shape("a.example.").equals(shape("b.example."))).isEqualTo(areAlike);
  }

  /// Members of release 0.5.0 must reach the same answers from the same log.
  @Test
  void formatNineIgnoresWhichAddressesArePrivate() {
    store.format(9);
    store.accept("ada", ScriptCommand.parse(store.state(), "create-zone example."));
    agents.deploy(
        GoldenScriptTest.withWholeAddresses(
            "a.example. A 60 .100 pool .1 for 10.0.0.0/8 pool .4; b.example. A 60 .100 pool .1 for 10.0.0.0/8 pool 10.0.0.1"));

    assertThat(shape("a.example.")).isEqualTo(shape("b.example."));
  }

  private Shape shape(String name) {
    return Shape.of(
            store.state().zones().at(DomainName.of(name)), new Facts(store.state()), store.state())
        .orElseThrow();
  }
}
