package dev.holdfast.wanted;

import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordType;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/// The key under which planners report a [HealthCheck], and under which the store keeps its votes.
///
/// The text of a key is its three parts in a row:
///
/// | part | example |
/// |---|---|
/// | probe | `HTTP 192.0.2.1 port 80, www/up` |
/// | schedule | `, every 2000 ms, rise 1, fall 1` |
/// | capacity | `, capacity at port 9100, www/load, /free` |
///
/// That text is in the API, the log, snapshots and checksums, and planners of all releases must
/// compute the same one. So neither [#of] nor [#parse] may ever give another result. Reports carry
/// only the text, which is why the store has to parse it.
///
/// Each of the [ProbeOptions] that is set extends the probe, as in `, at 10.0.0.1, status 204`. A
/// planner that does not know an option therefore cannot vote on a check that has it. Keys appear
/// in logs, so they have only a digest of the values of headers.
///
/// @param probe the protocol, the backend and the request
/// @param schedule empty for the standard schedule
/// @param capacity empty unless the backend reports its own weight
public record CheckKey(String probe, String schedule, String capacity) {

  private static final String EVERY = ", every ";
  private static final String MILLISECONDS = " ms";
  private static final String RISE = ", rise ";
  private static final String FALL = ", fall ";
  private static final String CAPACITY = ", capacity at port ";

  /// What may follow the last part. Released formats accept one line terminator there.
  private static final Set<String> ENDS =
      Set.of("", "\n", "\r", "\r\n", "\u0085", "\u2028", "\u2029");

  private static final int NO_MATCH = -1;

  public static CheckKey of(HealthCheck check) {
    return switch (check.target()) {
      case HealthCheck.Target.Address(InetAddress address) ->
          ofBackend(address.getHostAddress(), check);
      case HealthCheck.Target.Name(DomainName name) -> ofBackend(name.toString(), check);
      case HealthCheck.Target.Lookup(DomainName name, RecordType type) ->
          new CheckKey("lookup of " + name + " " + type, "", "");
    };
  }

  private static CheckKey ofBackend(String backend, HealthCheck check) {
    HealthCheck.Options options = check.options();
    String request =
        switch (options.protocol()) {
          case TCP, DNS -> "";
          case HTTP, HTTPS -> ", " + options.host() + options.path();
          case GRPC, GRPCS -> ", " + options.host() + ", service '" + options.path() + "'";
        };
    String more = options.probe().isEmpty() ? "" : probeOptionsText(check);
    return new CheckKey(
        options.protocol().name() + " " + backend + " port " + options.port() + request + more,
        scheduleText(options.schedule()),
        options.capacity().map(CheckKey::capacityText).orElse(""));
  }

  private static String probeOptionsText(HealthCheck check) {
    ProbeOptions options = check.options().probeOptions();
    StringBuilder text = new StringBuilder();
    check.checkAddress().ifPresent(it -> text.append(", at ").append(Network.addressText(it)));
    if (!options.statuses().isEmpty()) {
      text.append(", status");
      options.statuses().forEach(range -> text.append(' ').append(range));
    }
    if (!options.body().isEmpty()) {
      text.append(", body \"").append(escaped(options.body())).append('"');
    }
    if (!options.headers().isEmpty()) {
      text.append(", headers");
      options.headers().forEach(header -> text.append(' ').append(header.name()));
      text.append(" #").append(digest(options.headers()));
    }
    options.timeout().ifPresent(it -> text.append(", timeout " + it.toMillis() + MILLISECONDS));
    return text.append(options.skipsTlsVerification() ? ", TLS not verified" : "").toString();
  }

  /// Without commas and quotes, the text cannot pass for another part of the key.
  private static String escaped(String text) {
    return text.replace("%", "%25").replace(",", "%2C").replace("\"", "%22");
  }

  private static String digest(List<ProbeOptions.Header> headers) {
    StringBuilder values = new StringBuilder();
    headers.forEach(
        it -> values.append(it.isVariable() ? '$' : '=').append(it.value()).append('\n'));
    Digest digest = Digest.ofContent(values.toString().getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(digest.toBytes(), 0, Long.BYTES);
  }

  private static String scheduleText(HealthCheck.Schedule schedule) {
    if (schedule.equals(HealthCheck.Schedule.STANDARD)) {
      return "";
    }
    String interval =
        schedule.interval().map(it -> EVERY + it.toMillis() + MILLISECONDS).orElse("");
    return interval + RISE + schedule.rise() + FALL + schedule.fall();
  }

  private static String capacityText(Capacity source) {
    return CAPACITY
        + source.port()
        + ", "
        + source.host()
        + source.path()
        + ", "
        + source.pointer();
  }

  /// Splits a reported key into its parts. Every text is a valid key, because a planner may name
  /// its checks as it likes. A text of another form is all probe.
  public static CheckKey parse(String text) {
    for (int rise = text.indexOf(RISE); rise >= 0; rise = text.indexOf(RISE, rise + 1)) {
      int end = afterNumber(text, afterNumber(text, rise, RISE), FALL);
      if (end != NO_MATCH
          && (text.startsWith(CAPACITY, end) || ENDS.contains(text.substring(end)))) {
        int start = startOfSchedule(text, rise);
        return new CheckKey(
            text.substring(0, start), text.substring(start, end), text.substring(end));
      }
    }
    int split = text.indexOf(CAPACITY);
    return split < 0
        ? new CheckKey(text, "", "")
        : new CheckKey(text.substring(0, split), "", text.substring(split));
  }

  /// The index of the interval if one ends at `rise`, and otherwise `rise`.
  private static int startOfSchedule(String text, int rise) {
    int every = text.lastIndexOf(EVERY, rise);
    int unit = afterNumber(text, every, EVERY);
    return text.startsWith(MILLISECONDS, unit) && unit + MILLISECONDS.length() == rise
        ? every
        : rise;
  }

  /// The index after `label` and a decimal number, if both are at `from`. `from` may be
  /// [#NO_MATCH], which is then the result too.
  private static int afterNumber(String text, int from, String label) {
    if (!text.startsWith(label, from)) {
      return NO_MATCH;
    }
    int start = from + label.length();
    int end = start;
    while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
      end++;
    }
    return end > start ? end : NO_MATCH;
  }

  /// The whole text, however long it is.
  public String text() {
    return probe.concat(schedule).concat(capacity);
  }

  /// The text for reports. One above [HealthCheck#MAX_KEY] characters is cut, and ends with a
  /// digest of the whole text, so that different checks keep different keys.
  public String boundedText() {
    String text = text();
    return text.length() <= HealthCheck.MAX_KEY
        ? text
        : text.substring(0, HealthCheck.MAX_KEY / 2)
            + "... "
            + Digest.ofContent(text.getBytes(StandardCharsets.UTF_8));
  }

  /// The key of the same check with the standard schedule.
  public CheckKey withoutSchedule() {
    return new CheckKey(probe, "", capacity);
  }

  /// The text with which the keys of this check begin under all but the standard schedule.
  public String siblingPrefix() {
    String plain = withoutSchedule().text();
    int split = plain.indexOf(CAPACITY);
    return (split < 0 ? plain : plain.substring(0, split)) + ", ";
  }
}
