package dev.holdfast.server.translation.refusal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.Guard;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: every cause of refusal has an ordinary sentence, a next step and fields, and its text is
/// the one that released nodes store.
///
/// `refusals.txt` has three lines for each of the [RefusalSamples]: its text, its sentence, and its
/// cause and fields in the API. `-Dgolden.rewrite=true` writes that file anew. Never rewrite
/// `released-refusals.txt`: it has the texts of release 6cfaf5de.
class RefusalTextTest {

  private static final Path SENTENCES =
      Path.of("src/test/resources/dev/holdfast/server/translation/refusal/refusals.txt");

  private static final Path CONTRACT =
      Path.of("../../grpc-api/src/main/protobuf/holdfast/v1/refusal.proto");

  private static final Path RELEASED = SENTENCES.resolveSibling("released-refusals.txt");

  private static final List<Refusal> SAMPLES =
      Stream.concat(RefusalSamples.RELEASED.stream(), RefusalSamples.OTHERS.stream()).toList();

  /// Rules about members are not in the state machine; their refusals contain their own advice.
  private static final String MEMBERS = "  // Members:";

  private final RefusalText texts = new RefusalText(Instant.parse("2025-10-19T21:00:00Z"));

  @Test
  void writesEachRefusalAsListed() throws IOException {
    StringBuilder text = new StringBuilder();
    for (Refusal refusal : SAMPLES) {
      text.append(
          "%s\n    %s\n    %s\n\n"
              .formatted(
                  refusal.message(),
                  texts.withNextStep(refusal),
                  (RefusalFields.cause(refusal) + " " + RefusalFields.of(refusal)).strip()));
    }
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(SENTENCES, text);
    }
    assertThat(SENTENCES).content().isEqualTo(text.toString());
  }

  @Test
  void aCauseThatNamesAnEndpointHasItAsItsTypedSubject() {
    assertThat(SAMPLES)
        .filteredOn(refusal -> RefusalFields.of(refusal).containsKey("name"))
        .isNotEmpty()
        .allSatisfy(refusal ->
            assertThat(refusal.endpoint().map(Object::toString)).contains(refusal.subject()));
  }

  @Test
  void everyCauseHasTheTextThatTheReleaseStores() throws IOException {
    assertThat(RefusalSamples.RELEASED)
        .extracting(Refusal::message)
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(RELEASED));
  }

  @Test
  void theSamplesHaveEveryCauseAndEveryRule() {
    Set<Class<?>> sampled = new HashSet<>();
    for (Refusal refusal : SAMPLES) {
      sampled.add(refusal.getClass());
      if (refusal instanceof Refusal.GuardBroken broken) {
        sampled.add(broken.violation().getClass());
      }
    }

    assertThat(sampled)
        .contains(Refusal.class.getPermittedSubclasses())
        .contains(Guard.Violation.class.getPermittedSubclasses());
    assertThat(SAMPLES).extracting(Refusal::rule).containsAll(rules());
  }

  @Test
  void everyCauseHasANextStepWithoutNamesFromTheApi() {
    assertThat(SAMPLES)
        .filteredOn(refusal -> !(refusal instanceof Refusal.Text))
        .allSatisfy(refusal ->
            assertThat(
                    RefusalText.of(refusal)
                        .substring(RefusalText.withoutNextStep(refusal).length()))
                .isNotEmpty()
                .doesNotContainPattern("[a-z][A-Z_]"));
  }

  @Test
  void aLongListBecomesItsCount() {
    Refusal refusal =
        new Refusal.NoEarlierContents(DomainName.ROOT, LongStream.range(0, 21).boxed().toList());

    assertThat(RefusalFields.of(refusal))
        .containsEntry("kept_count", "21")
        .doesNotContainKey("kept");
  }

  @Test
  void theContractListsExactlyTheRules() throws IOException {
    List<String> listed =
        Files.readAllLines(CONTRACT).stream()
            .takeWhile(line -> !line.equals(MEMBERS))
            .filter(line -> line.matches("  //   [a-z]+(-[a-z]+)* +.*"))
            .map(line -> line.substring(7).split(" ")[0])
            .toList();

    assertThat(listed).containsExactlyInAnyOrderElementsOf(rules());
  }

  private static Set<String> rules() {
    Stream<String> constants =
        Arrays.stream(Rule.class.getFields())
            .filter(field -> field.getType() == String.class)
            .map(RefusalTextTest::value);
    Stream<String> guards = Stream.concat(Guards.LIFTABLE.stream(), Stream.of(Guards.CNAME_ALONE));
    // The rule fail-closed is a permission. Without it, never-empty is the rule that refuses.
    return new TreeSet<>(
        Stream.concat(constants, guards).filter(rule -> !rule.equals(Guards.FAIL_CLOSED)).toList());
  }

  private static String value(Field constant) {
    try {
      return (String) constant.get(null);
    } catch (IllegalAccessException impossible) {
      throw new AssertionError(impossible);
    }
  }
}
