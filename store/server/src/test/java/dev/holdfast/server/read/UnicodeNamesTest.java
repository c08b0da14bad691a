package dev.holdfast.server.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.ALabelForm;
import dev.holdfast.record.DomainName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: people find and read internationalised names, and no A-label is shown as a name that it is
/// not.
class UnicodeNamesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "straße.example.",
        "*._tcp.bücher.example.",
        "пример.example.",
        "日本語のweb.example.",
        "مثال.example."
      })
  void showsTheNameThatWasTyped(String typed) {
    assertThat(UnicodeNames.toShow(ALabelForm.orUnchanged(typed))).contains(typed);
  }

  /// An ASCII name, `paypal` with a Cyrillic letter, `a` and `b` around a right-to-left override,
  /// `paypal` encoded without need, and no Punycode at all.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "www.example.",
        "xn--pypal-4ve.example.",
        "xn--ab-g4t.example.",
        "xn--paypal-.example.",
        "xn--0.example."
      })
  void showsNoFormThatCouldMislead(String name) {
    assertThat(UnicodeNames.toShow(name)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Bücher,true",
    "ÜCH,true",
    "u\u0308cher.ex,true",
    "KVA,true",
    "öch,false",
    "uch,false"
  })
  void findsAPartOfEitherForm(String part, boolean isFound) {
    assertThat(UnicodeNames.containing(part).test(DomainName.of("xn--bcher-kva.example.")))
        .isEqualTo(isFound);
  }
}
