package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TtlText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Soa;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Parses the data of an SOA record, with messages that name the field at fault.
///
/// @param serial 0 to 4294967295
record SoaText(
    DomainName primary,
    DomainName mailbox,
    long serial,
    int refreshSeconds,
    int retrySeconds,
    int expireSeconds,
    int minimumSeconds) {

  private static final long MAX_SERIAL = 0xffff_ffffL;

  /// The serial and four times.
  private static final int NUMBERS = 5;

  private static final Pattern MAIL_ADDRESS =
      Pattern.compile("([^@\\\\]+)@([^@\\\\]+\\.[^@\\\\]+)");

  /// @param remarks receives a remark for each value that is not used as it is written
  static SoaText parse(String text, Origin origin, Consumer<String> remarks) {
    if (text.startsWith("\\#")) {
      return parse(
          RdataText.print(RecordType.SOA, origin.rdata(RecordType.SOA, text)), origin, remarks);
    }
    requireMailbox(text);
    Words words = new Words(text);
    SoaText soa =
        new SoaText(
            origin.target(words.take("the SOA's primary name server")),
            mailbox(words.take("the SOA's mailbox"), origin, remarks),
            serial(words.take("the SOA's serial")),
            time(words, "refresh", remarks),
            time(words, "retry", remarks),
            time(words, "expire", remarks),
            time(words, "minimum", remarks));
    words.end();
    return soa;
  }

  /// Detects a missing mailbox. Otherwise the serial would be read as the mailbox, and the error
  /// would name the wrong field.
  private static void requireMailbox(String text) {
    Words words = new Words(text);
    words.take("the SOA's primary name server");
    if (words.peek().matches("[0-9]+") && words.rest().strip().split(" +").length == NUMBERS) {
      throw new InvalidRecordException(
          "the SOA's mailbox is missing; write it before the serial, such as hostmaster");
    }
  }

  Soa soa(int ttlSeconds) {
    return new Soa(
        ttlSeconds, primary, mailbox, refreshSeconds, retrySeconds, expireSeconds, minimumSeconds);
  }

  /// Also accepts a mail address, and converts it to a name: the `@` becomes a dot, and the dots
  /// before it are escaped (RFC 1035, section 8).
  private static DomainName mailbox(String text, Origin origin, Consumer<String> remarks) {
    var address = MAIL_ADDRESS.matcher(text);
    if (!address.matches()) {
      return origin.target(text);
    }
    String domain = address.group(2);
    DomainName name =
        DomainName.of(
            address.group(1).replace(".", "\\.")
                + "."
                + (domain.endsWith(".") ? domain : domain + "."));
    remarks.accept(
        "the SOA's mailbox '%s' is a mail address; it is taken for the name '%s'"
            .formatted(text, name));
    return name;
  }

  private static long serial(String text) {
    if (!text.matches("[0-9]{1,10}") || Long.parseLong(text) > MAX_SERIAL) {
      throw new InvalidRecordException(
          "the SOA's serial '%s' is not a number in 0..%d".formatted(text, MAX_SERIAL));
    }
    return Long.parseLong(text);
  }

  private static int time(Words words, String field, Consumer<String> remarks) {
    String text = words.take("the SOA's " + field);
    if (Ttls.isNegative(text)) {
      remarks.accept(
          "the SOA's %s of %s seconds is cut to %d".formatted(field, text, Integer.MAX_VALUE));
      return Integer.MAX_VALUE;
    }
    try {
      return TtlText.parse(text);
    } catch (InvalidRecordException problem) {
      throw new InvalidRecordException("the SOA's " + field + ": " + problem.getMessage());
    }
  }
}
