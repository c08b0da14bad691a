package dev.holdfast.dns.review;

import java.util.Locale;

/// The types of warnings about records. `docs/reference/record-checks.md` describes each.
///
/// The API and JSON output have the [#id], so a released constant must keep its name.
public enum Check {
  TARGET_NOT_A_NAME,
  MISSING_TARGET,
  TARGET_IS_CNAME,
  TARGET_WITHOUT_ADDRESS,
  CNAME_LOOP,
  ZONE_NAME_TWICE,
  NEVER_ANSWERED,
  LOST_WILDCARD,
  SEVERAL_SPF_RECORDS,
  HEALTH_CHECK_PORT,
  HEALTH_CHECK_FOR_ONE_FAMILY,
  INTERNAL_ANSWER_FOR_ONE_FAMILY,
  LEADING_SPACE,
  TYPOGRAPHIC_QUOTES,
  INNER_QUOTES,
  DROPPED_BACKSLASH,
  OUTDATED_FILE,
  LAST_MX_REMOVED,
  LAST_NS_REMOVED,
  PRIVATE_NAME_IN_PTR,
  UNQUOTED_TEXT,
  MISSING_FINAL_DOT,
  ZERO_TTL,
  MAILBOX_WITH_AT,
  TOO_MANY_RECORDS,
  NO_PROVINCES,
  EXPOSED_VARIANT,
  IGNORED_RECORDS,
  MISSING_DELEGATION,
  EXPIRING_SIGNATURES,
  RESTORED_BACKENDS,
  ENDS_FAILOVER;

  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Whether `--strict` fails for this check. The list is closed, because files that have passed
  /// with that option must still pass after an upgrade.
  public boolean isStrict() {
    return switch (this) {
      case TARGET_NOT_A_NAME,
          MISSING_TARGET,
          TARGET_IS_CNAME,
          TARGET_WITHOUT_ADDRESS,
          CNAME_LOOP,
          ZONE_NAME_TWICE,
          NEVER_ANSWERED,
          LOST_WILDCARD,
          SEVERAL_SPF_RECORDS,
          HEALTH_CHECK_PORT,
          HEALTH_CHECK_FOR_ONE_FAMILY ->
          true;
      default -> false;
    };
  }
}
