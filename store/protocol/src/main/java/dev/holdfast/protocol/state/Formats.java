package dev.holdfast.protocol.state;

import dev.holdfast.access.Token;
import dev.holdfast.format.Feature;
import dev.holdfast.format.NewFields;
import dev.holdfast.guard.Guards;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.wanted.ProbeOptions;
import java.util.Map;

/// The versions of what is stored. A version determines which commands and outcomes the log and the
/// snapshots may hold, and by which rules the log is applied. [Feature] lists what each one adds.
public final class Formats {

  public static final int OLDEST = 1;

  /// The newest that this software knows.
  public static final int NEWEST = 10;

  /// The rules that an override can lift only since a feature has brought them.
  private static final Map<String, Feature> NEW_RULES =
      Map.of(
          Guards.SIGNED_ZONE,
          Feature.SIGNED_IMPORTS,
          Guards.KEEP_VARIANTS,
          Feature.VARIANTS,
          RollOutPolicy.RULE,
          Feature.ROLL_OUTS,
          Guards.DEAD_ANSWER,
          Feature.WORKING_ANSWERS,
          Guards.FAIL_CLOSED,
          Feature.WORKING_ANSWERS);

  private Formats() {}

  /// The version that a reader must know to read `command`.
  public static int of(Command command) {
    return NewFields.formatOf(command, Formats::ofValue);
  }

  /// `command` without the dispensable fields that `format` lacks. Planners and freezes thus keep
  /// working during an upgrade.
  public static Command fitted(Command command, int format) {
    return format == NEWEST || of(command) <= format
        ? command
        : NewFields.without(
                command,
                since -> since.dispensable() && !since.value().isIn(format),
                part -> withLettersOf(format, part))
            .orElseThrow();
  }

  /// One part of a command or a state, without its capitals if `format` cannot store them.
  public static Object withLettersOf(int format, Object part) {
    if (Feature.CAPITALS_IN_VALUES.isIn(format)) {
      return part;
    }
    return switch (part) {
      case RecordSet set -> set.canonical();
      case RecordSets contents -> contents.canonical();
      case Object other -> other;
    };
  }

  /// The version that a reader must know to hold all of `token`.
  public static int ofToken(Token token) {
    return NewFields.formatOf(token, Formats::ofValue);
  }

  private static int ofTokenId(String id) {
    return needs(Feature.IMPORTED_KEYS, !Token.isPlainId(id));
  }

  /// The first version in which an override can lift `rule`.
  private static int ofRule(String rule) {
    return NEW_RULES.containsKey(rule) ? NEW_RULES.get(rule).format() : OLDEST;
  }

  /// The version that one part of a command needs because an old field has a new kind of value.
  private static int ofValue(Object value) {
    return switch (value) {
      case DomainName name -> needs(Feature.ZONE_CUTS, name.isOuterSide());
      case RecordSet set ->
          Math.max(
              needs(Feature.VARIANTS, set.needsChoice()),
              needs(Feature.CAPITALS_IN_VALUES, set.hasCapitals()));
      case RecordSets contents ->
          Math.max(
              needs(Feature.VARIANTS, needChoice(contents)),
              needs(Feature.CAPITALS_IN_VALUES, contents.hasCapitals()));

      case Token token ->
          Math.max(
              ofTokenId(token.id()),
              needs(
                  Feature.IMPORTED_KEYS,
                  token
                      .key()
                      .filter(it -> it.keyLength() > 0 && it.keyLength() != Digest.OCTETS)
                      .isPresent()));
      case Command.AddToken add -> ofTokenId(add.token());
      case Command.RevokeToken revoke -> ofTokenId(revoke.token());
      case KeyChange.SignZone sign ->
          needs(Feature.SIGNER_MIGRATION, sign.ksk().dnskey().algorithm() == Dnskey.RSASHA256);
      case Command.GrantOverride grant ->
          Math.max(
              needs(Feature.DHCP_LEASES, grant.validFor().equals(Limits.WITHOUT_END)),
              grant.rules().stream().mapToInt(Formats::ofRule).max().orElse(OLDEST));
      case ProbeOptions.Header header -> needs(Feature.HOST_HEADERS, header.isHost());
      case Object _ -> OLDEST;
    };
  }

  private static boolean needChoice(RecordSets contents) {
    return contents.hasVariants()
        || contents.find(RecordType.CNAME).filter(RecordSet::needsChoice).isPresent();
  }

  private static int needs(Feature feature, boolean isUsed) {
    return isUsed ? feature.format() : OLDEST;
  }
}
