package dev.holdfast.server.translation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Limits;
import dev.holdfast.protocol.Limit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Goal: the page of limits has the limits of the code.
///
/// `-Dgolden.rewrite=true` writes it anew.
class LimitsPageTest {

  private static final Path PAGE = Path.of("../../docs/limits.md");

  private static final String OF_THE_STORE =
      """
      # Limits

      Each refusal names the next step.

      ## The store

      The status is `RESOURCE_EXHAUSTED`, with a retry delay if waiting helps; for `plan-size` and `endpoint-size` it is `FAILED_PRECONDITION`.

      | at most | of | refusal |
      |--:|---|---|
      """;

  private static final String OF_A_CALL =
      """

      At a limit, the store first [deletes old plans](protocol.md#clean-up).

      ## One call

      The Java client and `holdfast` send plans in chunks and read lists page by page.

      | at most | of |
      |--:|---|
      """;

  /// What follows is written by hand.
  private static final String BY_HAND = "\n## Connections\n";

  @Test
  void thePageHasEveryLimit() throws IOException {
    String page =
        OF_THE_STORE
            + Arrays.stream(Limit.values()).map(LimitsPageTest::row).collect(Collectors.joining())
            + OF_A_CALL
            + String.join("", ofCalls());
    String written = Files.readString(PAGE);
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(PAGE, page + written.substring(written.indexOf(BY_HAND)));
    }
    assertThat(PAGE).content().startsWith(page + BY_HAND);
  }

  @Test
  void limitsOfOneRuleHaveOneNextStep() {
    assertThat(Limit.values())
        .allSatisfy(limit ->
            assertThat(Limit.values())
                .filteredOn(other -> other.rule().equals(limit.rule()))
                .extracting(Limit::wayOn)
                .containsOnly(limit.wayOn()));
  }

  private static String row(Limit limit) {
    return "| %s | %s | `%s` |\n".formatted(number(limit.usual()), limit.what(), limit.rule());
  }

  private static List<String> ofCalls() {
    return List.of(
        row(Limits.REQUEST_OCTETS, "octets of a request or a chunk of a plan"),
        row(Limits.RESPONSE_OCTETS, "octets of a response message or a page, about"),
        row(Limits.NAMES_PER_CALL, "names, keys, record sets or preconditions"),
        row(Limits.CARRIED_CALLS, "calls in one message of an exchange"),
        row(Limits.RECORD_SETS_PER_ENDPOINT, "record sets of an endpoint"),
        row(Limits.VALUES_PER_RECORD_SET, "values of a record set"),
        row(Limits.PAGE_SIZE_MAX, "entries of a page; by default " + Limits.PAGE_SIZE_DEFAULT),
        row(Limits.OVERRIDES_PER_CALL, "overrides named"),
        row(Limits.RULES_PER_OVERRIDE, "rules of an override"),
        row(Limits.OVERRIDE_USES, "uses of an override"),
        row(Limits.OVERRIDE_LIFE_MAX.toDays(), "days that an override lasts; at least 1 s"),
        row(Limits.CLAIM_LIFE_MAX.toDays(), "days that a claim lasts; at least 1 s"),
        row(Limits.REQUEST_ID_CHARACTERS, "characters of a request id"),
        row(Limits.CALLER_CHARACTERS, "characters of a caller"),
        row(Limits.REASON_CHARACTERS, "characters of a reason"));
  }

  private static String row(long most, String what) {
    return "| %s | %s |\n".formatted(number(most), what);
  }

  /// A number in the format of the documentation, in Mi if it is a multiple of it.
  private static String number(long number) {
    return number % (1 << 20) == 0
        ? (number >> 20) + " Mi"
        : String.format(Locale.ROOT, "%,d", number).replace(',', ' ');
  }
}
