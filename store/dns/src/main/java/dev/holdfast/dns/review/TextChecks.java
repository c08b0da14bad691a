package dev.holdfast.dns.review;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The checks of TXT records, and of values in the form in which they were typed.
public final class TextChecks {

  private static final Pattern SPF = Pattern.compile("(?i)v=spf1( |$)");

  /// Includes the spaces of web pages that do not break or have no width.
  private static final Pattern SPACE = Pattern.compile("[\\s\\p{Zs}\\u200b\\ufeff]");

  /// Prose may quote something in its middle. A policy or a key, such as `v=spf1`, never does.
  private static final Pattern TYPOGRAPHIC =
      Pattern.compile("(?is)\\s*(v=.*)?[\\u2018-\\u201f\\u00ab\\u00bb]");

  /// The end of one string and the start of the next, amid Base64 or the terms of a policy. JSON
  /// has a colon or a comma between its strings.
  private static final Pattern INNER_QUOTES =
      Pattern.compile("[\\w+/=;.] ?\"(\\s+\" ?[\\w+/=~-]|\" ?[\\w+/=])");

  /// The characters whose escape is needed or customary in the text of a record.
  private static final String ESCAPED = "0123456789\"\\;() \t";

  private TextChecks() {}

  static boolean pass(DomainName owner, RecordSet set) {
    List<Warning> found = new ArrayList<>();
    check(owner, set, found::add);
    return found.isEmpty();
  }

  static void check(DomainName owner, RecordSet set, Consumer<Warning> warnings) {
    int policies = 0;
    for (Rdata value : set.rdata()) {
      String text = joined(value);
      policies += SPF.matcher(text).lookingAt() ? 1 : 0;
      if (SPACE.matcher(text).lookingAt() && !text.isBlank()) {
        warnings.accept(
            pasted(Check.LEADING_SPACE, owner, set, text, "begins with a space; remove it"));
      }
      if (TYPOGRAPHIC.matcher(text).lookingAt()) {
        warnings.accept(
            pasted(
                Check.TYPOGRAPHIC_QUOTES,
                owner,
                set,
                text,
                "has typographic quotes, which clients get as part of the text; remove them"));
      }
      // The pattern would try every position of every TXT value that is put.
      if (text.indexOf('"') >= 0 && INNER_QUOTES.matcher(text).find()) {
        warnings.accept(
            pasted(
                Check.INNER_QUOTES,
                owner,
                set,
                text,
                "has the quotes between two strings as part of the text; remove them and the space between them"));
      }
    }
    // More than one record is a permanent error (RFC 7208, section 4.5).
    if (policies > 1 && set.type().equals(RecordType.TXT)) {
      warnings.accept(
          Warning.of(
              Check.SEVERAL_SPF_RECORDS,
              owner,
              set.type(),
              "",
              "%s has %d SPF records, so receivers of mail use none; join them into one",
              owner,
              policies));
    }
  }

  private static Warning pasted(
      Check check, DomainName owner, RecordSet set, String text, String fault) {
    return Warning.of(
        check,
        owner,
        set.type(),
        text,
        "the %s value '%s' of %s " + fault,
        TypeText.print(set.type()),
        Excerpt.of(text.replaceAll("\\p{Cc}", " ")),
        owner);
  }

  private static String joined(Rdata strings) {
    byte[] octets = strings.toBytes();
    ByteArrayOutputStream text = new ByteArrayOutputStream(octets.length);
    for (int at = 0; at < octets.length; at += 1 + Byte.toUnsignedInt(octets[at])) {
      text.write(octets, at + 1, Math.min(Byte.toUnsignedInt(octets[at]), octets.length - at - 1));
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  /// Finds where the API's reading of a valid value may not be the intended one.
  public static void checkTyped(
      DomainName owner, RecordType type, String value, Consumer<Warning> warnings) {
    droppedBackslash(owner, type, value).ifPresent(warnings);
    if (ValueReview.isUnquotedText(type, value)
        && value.strip().chars().anyMatch(Character::isWhitespace)) {
      String read = RdataText.print(type, RdataText.parse(type, value));
      if (read.contains("\" \"")) {
        warnings.accept(
            typed(
                Check.UNQUOTED_TEXT,
                owner,
                type,
                value,
                "is read as %s, without its spaces; put the text in double quotes"
                    .formatted(Excerpt.of(read))));
      }
    }
    ValueReview.relativeNames(type, value).stream()
        .limit(1)
        .map(name ->
            typed(
                Check.MISSING_FINAL_DOT,
                owner,
                type,
                name,
                "lacks its final dot, and is read as the fully qualified name '%s.'"
                    .formatted(name.equals("@") ? "" : name)))
        .forEach(warnings);
  }

  /// The syntax of zone files reads `\t` as `t`. The stored record does not show the loss, so every
  /// reader of that syntax has to ask here.
  public static Optional<Warning> droppedBackslash(
      DomainName owner, RecordType type, String value) {
    if (!ValueReview.isText(type) || value.stripLeading().startsWith("\\#")) {
      return Optional.empty();
    }
    for (int at = value.indexOf('\\');
        at >= 0 && at + 1 < value.length();
        at = value.indexOf('\\', at + 2)) {
      if (ESCAPED.indexOf(value.charAt(at + 1)) < 0) {
        return Optional.of(
            typed(
                Check.DROPPED_BACKSLASH,
                owner,
                type,
                value,
                "is stored without the backslash before '%s'; write two backslashes to keep one"
                    .formatted(Character.toString(value.codePointAt(at + 1)))));
      }
    }
    return Optional.empty();
  }

  private static Warning typed(
      Check check, DomainName owner, RecordType type, String value, String fault) {
    return Warning.of(
        check,
        owner,
        type,
        value,
        "%s %s: '%s' %s",
        owner,
        TypeText.print(type),
        Excerpt.of(value),
        fault);
  }
}
