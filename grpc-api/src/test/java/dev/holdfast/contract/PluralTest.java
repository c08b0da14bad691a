package dev.holdfast.contract;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Goal: no message says "1 names".
class PluralTest {

  @Test
  void onlyOneTakesTheSingular() {
    String template = "%d {name is|names are} frozen";

    assertThat(Plural.format(template, 0)).isEqualTo("0 names are frozen");
    assertThat(Plural.format(template, 1L)).isEqualTo("1 name is frozen");
    assertThat(Plural.format(template, 21)).isEqualTo("21 names are frozen");
  }

  @Test
  void eachChoiceFollowsTheLastNumberBeforeIt() {
    assertThat(Plural.format("%d %% of %d {name|names} in %s {is|are} new", 50, 1, "example."))
        .isEqualTo("50 % of 1 name in example. is new");
  }

  @Test
  void valuesAreNotTemplates() {
    assertThat(Plural.format("%d {name|names}: %s", 1, "{a|b} $1 %d"))
        .isEqualTo("1 name: {a|b} $1 %d");
  }
}
