package dev.holdfast.server.translation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Limits;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.record.RecordSet;
import dev.holdfast.server.PageTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// Goal: the page of limits has the limits of the code.
///
/// `-Dgolden.rewrite=true` writes its two tables anew.
class LimitsPageTest {

  private static final Path PAGE = Path.of("../../docs/reference/limits.md");

  @Test
  void thePageHasEveryLimit() throws IOException {
    new PageTable(PAGE, "| what is limited | at most | rule that refuses more |")
        .assertHasRows(Arrays.stream(Limit.values()).map(LimitsPageTest::row).toList());
    new PageTable(PAGE, "| what is limited | at most |").assertHasRows(ofCalls());
  }

  @Test
  void limitsOfOneRuleHaveOneNextStep() {
    assertThat(Limit.values())
        .allSatisfy(limit ->
            assertThat(Limit.values())
                .filteredOn(other -> other.rule().equals(limit.rule()))
                .extracting(Limit::remedy)
                .containsOnly(limit.remedy()));
  }

  private static String row(Limit limit) {
    return "| %s | %s | `%s` |".formatted(limit.what(), number(limit.usual()), limit.rule());
  }

  private static List<String> ofCalls() {
    return List.of(
        row(Limits.REQUEST_OCTETS, "size of a request, or of one chunk of a plan"),
        row(
            Limits.RESPONSE_OCTETS,
            "approximate size of a response message, or of one page of a list"),
        row(Limits.NAMES_PER_CALL, "names, keys, record sets or preconditions in a request"),
        row(Limits.CARRIED_CALLS, "calls in one message of an `Exchange` stream"),
        row(Limits.RECORD_SETS_PER_ENDPOINT, "record sets of a name"),
        row(Limits.VALUES_PER_RECORD_SET, "values of a record set"),
        row(RecordSet.MAX_VARIANTS, "variants of a record set"),
        row(RecordSet.MAX_CONDITIONS, "subnets and locations in all variants of a record set"),
        row(
            Limits.PAGE_SIZE_MAX,
            "entries in one page of a list (%d by default)".formatted(Limits.PAGE_SIZE_DEFAULT)),
        row(Limits.SCAN_TIME.toMillis(), "milliseconds that a node searches for one page of names"),
        row(Limits.OVERRIDES_PER_CALL, "overrides that a change names"),
        row(Limits.RULES_PER_OVERRIDE, "guards that an override names"),
        row(Limits.OVERRIDE_USES, "uses of an override"),
        row(Limits.OVERRIDE_LIFE_MAX.toDays(), "days that an override lasts (at least 1 s)"),
        row(Limits.CLAIM_LIFE_MAX.toDays(), "days that a claim lasts (at least 1 s)"),
        row(Limits.REQUEST_ID_CHARACTERS, "characters of a request id"),
        row(Limits.CALLER_CHARACTERS, "characters of a principal's name"),
        row(Limits.REASON_CHARACTERS, "characters of a reason"));
  }

  private static String row(long most, String what) {
    return "| %s | %s |".formatted(what, number(most));
  }

  /// A number in the format of the documentation, and in MiB if it is a multiple of that: only
  /// sizes are.
  private static String number(long number) {
    return number % (1 << 20) == 0
        ? (number >> 20) + " MiB"
        : String.format(Locale.ROOT, "%,d", number).replace(',', ' ');
  }
}
