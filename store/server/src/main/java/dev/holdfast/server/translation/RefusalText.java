package dev.holdfast.server.translation;

import dev.holdfast.dns.text.TypeText;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.Refusal;
import dev.holdfast.protocol.Rule;
import dev.holdfast.protocol.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.GuardInForce;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Refusals as sentences for people: what is wrong, the value, the rule, and the next step.
///
/// The state machine has a text of its own, [Refusal#message]. The audit log stores it, so it
/// cannot change; it is translated when the log is read.
public final class RefusalText {

  /// Sentences that say `frozen` themselves, and may end with the reason of the freeze.
  private static final Set<String> WITHOUT_NAME = Set.of(Rule.FROZEN, Rule.ALREADY_FROZEN);

  private static final Pattern STORED =
      Pattern.compile("(?s)(\\S+) at (.*?): the rule asks for (.*?); found (.*)");

  /// The limit at an endpoint that the refused change affects, such as an alias.
  private static final Pattern AFFECTED =
      Pattern.compile("(?s)(.*) at (\\S+), which changes with it");

  private static final Pattern INSTANT =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d(:[0-9.]+)?Z");

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm 'UTC'");
  private static final DateTimeFormatter DATE_AND_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'");

  private final State state;
  private final LocalDate today;

  /// @param state has the settings of the guards
  /// @param now times of the same day are written without a date
  RefusalText(State state, Instant now) {
    this.state = state;
    this.today = LocalDate.ofInstant(now, ZoneOffset.UTC);
  }

  /// What is wrong, and what the caller can do.
  ///
  /// @param state after the refusal, or a later one
  public static String of(Refusal refusal, State state) {
    return new RefusalText(state, Instant.now()).withNextStep(refusal);
  }

  /// Only what is wrong.
  public static String withoutNextStep(Refusal refusal, State state) {
    return new RefusalText(state, Instant.now()).sentence(refusal);
  }

  /// What was wrong, from the text in the audit log.
  static String ofStored(String message) {
    return parse(message)
        .map(refusal -> new RefusalText(State.EMPTY, Instant.now()).sentence(refusal))
        .orElse(message);
  }

  /// The refusal that has this [Refusal#message].
  static Optional<Refusal> parse(String message) {
    Matcher stored = STORED.matcher(message);
    return stored.matches()
        ? Optional.of(
            new Refusal(stored.group(1), stored.group(2), stored.group(3), stored.group(4)))
        : Optional.empty();
  }

  String withNextStep(Refusal refusal) {
    Refusal cause = cause(refusal);
    String sentence = sentence(refusal);
    String nextStep = fill(RefusalSentences.of(cause).nextStep(), cause);
    return nextStep.isEmpty()
        ? sentence
        : sentence + (sentence.endsWith(".") ? " " : ". ") + nextStep;
  }

  String sentence(Refusal refusal) {
    Refusal cause = cause(refusal);
    String text = fill(RefusalSentences.of(cause).text(), cause);
    String name = WITHOUT_NAME.contains(refusal.rule()) ? "" : " (%s)".formatted(refusal.rule());
    String why =
        cause.equals(refusal)
            ? ""
            : "%s changes with %s: ".formatted(cause.subject(), refusal.subject());
    return TypeText.withMnemonics(why + text + name);
  }

  /// The name at which an override lifts the guard that refused.
  static String placeOfOverride(Refusal refusal) {
    return cause(refusal).subject();
  }

  /// The refusal at the endpoint that loses something, if that is not the one that is changed.
  private static Refusal cause(Refusal refusal) {
    Matcher affected = AFFECTED.matcher(refusal.limit());
    return affected.matches()
        ? new Refusal(refusal.rule(), affected.group(2), affected.group(1), refusal.figure())
        : refusal;
  }

  /// `template` of the sentence for `refusal`, with the values in it.
  private String fill(String template, Refusal refusal) {
    String withSetting =
        template.contains(GuardSentences.BY)
            ? template.replace(GuardSentences.BY, setting(refusal))
            : template;
    return RefusalSentences.of(refusal).fill(withSetting, refusal, this::readable);
  }

  /// Which setting of a guard counts.
  private String setting(Refusal refusal) {
    DomainName owner = DomainName.ofEndpoint(refusal.subject());
    boolean isOwn =
        state.zones().enclosing(owner).stream()
            .map(Zone::settings)
            .flatMap(settings ->
                GuardMessages.inForce(
                    settings.guardsAt().getOrDefault(owner, GuardSettings.NONE), settings.guards())
                    .stream())
            .filter(guard -> guard.getRule().equals(refusal.rule()))
            .anyMatch(guard -> guard.getSource() == GuardInForce.Source.SOURCE_ENDPOINT);
    return isOwn ? "its own setting" : "the zone";
  }

  private String readable(String value) {
    if (value.isEmpty()) {
      return "a caller without a name";
    }
    if (!INSTANT.matcher(value).matches()) {
      return value;
    }
    OffsetDateTime time = Instant.parse(value).atOffset(ZoneOffset.UTC);
    return time.format(time.toLocalDate().equals(today) ? TIME : DATE_AND_TIME);
  }
}
