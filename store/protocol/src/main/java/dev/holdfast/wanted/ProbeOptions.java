package dev.holdfast.wanted;

import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// What a health check sends and expects beyond its URL, and where it connects. The lists are
/// sorted, so that their order in a plan file makes no other check.
///
/// @param statuses those with which an HTTP check succeeds; 200 to 299 if there are none
/// @param body a text that the body of the response must contain; empty if any body will do
/// @param timeout that of the planner if empty
/// @param skipsTlsVerification whether any certificate is accepted
/// @param addresses of the backends that are not checked at their own
public record ProbeOptions(
    List<StatusRange> statuses,
    String body,
    List<Header> headers,
    Optional<Duration> timeout,
    boolean skipsTlsVerification,
    List<CheckAddress> addresses) {

  private static final Comparator<CheckAddress> BY_BACKEND =
      Comparator.comparing(CheckAddress::backend);

  public static final ProbeOptions NONE =
      new ProbeOptions(List.of(), "", List.of(), Optional.empty(), false, List.of());

  /// What an entry of a list adds to the size of a plan, beside its texts and addresses.
  private static final int ENTRY_OCTETS = 8;

  /// The HTTP statuses from `first` to `last`, both included.
  public record StatusRange(int first, int last) {

    public static final StatusRange SUCCESS = new StatusRange(200, 299);

    public StatusRange {
      if (first < 200 || last < first || last > 599) {
        throw new InvalidRecordException(
            "a status is from 200 to 599, and a range begins with its lower end");
      }
    }

    public boolean holds(int status) {
      return first <= status && status <= last;
    }

    @Override
    public String toString() {
      return first == last ? String.valueOf(first) : first + "-" + last;
    }
  }

  /// A header of the request. Planners send it as it is, so no header may exist that could add a
  /// line to the request or change its framing. No message repeats a value, which may be a secret.
  ///
  /// @param value the text to send or, with `isVariable`, the name of an environment variable of
  ///   the planner that has this text
  public record Header(String name, String value, boolean isVariable) {

    /// The author of a plan file chooses where a value is sent. Without this prefix, that could be
    /// the planner's own token.
    public static final String VARIABLE_PREFIX = "HEALTHCHECK_";

    /// Replaces the `Host` that a request derives from the host and the port of its check.
    public static final String HOST = "Host";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");
    private static final Pattern VALUE = Pattern.compile("[ -~]*");
    private static final Pattern VARIABLE = Pattern.compile(VARIABLE_PREFIX + "[A-Z0-9_]+");
    private static final Pattern HOST_AND_PORT =
        Pattern.compile("([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+\\])(:[0-9]{1,5})?");
    private static final Set<String> OF_CONNECTION =
        Set.of("connection", "content-length", "te", "transfer-encoding", "upgrade");

    public Header {
      if (!NAME.matcher(name).matches()) {
        throw new InvalidRecordException(
            "the name of a header has only letters, digits, '-', '_' and '.'");
      }
      if (name.equalsIgnoreCase(HOST)) {
        // The API carries this header without its name, and the name is part of a check's key.
        name = HOST;
        if (isVariable || !HOST_AND_PORT.matcher(value).matches()) {
          throw new InvalidRecordException(
              "the header Host is a name or an address with an optional port, and cannot come from"
                  + " a variable; write it as www.example.com or www.example.com:8080");
        }
      }
      if (OF_CONNECTION.contains(name.toLowerCase(Locale.ROOT))) {
        throw new InvalidRecordException(
            "the header %s controls the connection, so a check cannot set it".formatted(name));
      }
      if (!isValue(value)) {
        throw new InvalidRecordException(
            "the value has a line break, or another character that is not printable ASCII");
      }
      if (isVariable && !VARIABLE.matcher(value).matches()) {
        throw new InvalidRecordException(
            "the name of the variable must begin with %s, and have only capitals, digits and '_'"
                .formatted(VARIABLE_PREFIX));
      }
    }

    /// Whether `text` may be sent as the value of a header.
    public static boolean isValue(String text) {
      return VALUE.matcher(text).matches();
    }

    public boolean isHost() {
      return name.equals(HOST);
    }

    public String lowerCaseName() {
      return name.toLowerCase(Locale.ROOT);
    }
  }

  /// @param backend a value of a pool
  /// @param address to which the check of that backend connects
  public record CheckAddress(Rdata backend, Rdata address) {
    public CheckAddress {
      backend = backend.canonical();
      if (address.length() != 4 && address.length() != 16) {
        throw new InvalidRecordException("the address of a check is neither IPv4 nor IPv6");
      }
    }
  }

  public ProbeOptions {
    statuses =
        statuses.stream()
            .distinct()
            .sorted(Comparator.comparingInt(StatusRange::first).thenComparingInt(StatusRange::last))
            .toList();
    headers = headers.stream().sorted(Comparator.comparing(Header::lowerCaseName)).toList();
    addresses = addresses.stream().sorted(BY_BACKEND).toList();
    if (headers.stream().map(Header::lowerCaseName).distinct().count() < headers.size()) {
      throw new InvalidRecordException("a header is given twice; join its values with a comma");
    }
    if (addresses.stream().map(CheckAddress::backend).distinct().count() < addresses.size()) {
      throw new InvalidRecordException("a backend has two addresses for its check");
    }
    if (timeout.filter(it -> !it.isPositive() || it.toDays() > 0).isPresent()) {
      throw new InvalidRecordException("the timeout of a check is positive, and less than a day");
    }
  }

  /// The address at which `backend` is checked, unless that is its own.
  public Optional<Rdata> addressOf(Rdata backend) {
    if (addresses.isEmpty()) {
      return Optional.empty();
    }
    CheckAddress sought = new CheckAddress(backend, addresses.getFirst().address());
    int index = Collections.binarySearch(addresses, sought, BY_BACKEND);
    return index < 0 ? Optional.empty() : Optional.of(addresses.get(index).address());
  }

  /// The value of the header `Host`, if the check sets it.
  public Optional<String> hostHeader() {
    return headers.stream().filter(Header::isHost).map(Header::value).findFirst();
  }

  public ProbeOptions withoutHostHeader() {
    List<Header> others = headers.stream().filter(it -> !it.isHost()).toList();
    return new ProbeOptions(statuses, body, others, timeout, skipsTlsVerification, addresses);
  }

  public ProbeOptions withAddresses(List<CheckAddress> others) {
    return new ProbeOptions(statuses, body, headers, timeout, skipsTlsVerification, others);
  }

  /// These options without the addresses of other backends, whose edits must not change this
  /// backend's check.
  ProbeOptions onlyFor(Rdata backend) {
    return withAddresses(
        addressOf(backend).map(it -> List.of(new CheckAddress(backend, it))).orElse(List.of()));
  }

  /// What these options add to the size of a plan.
  long octets() {
    long octets = body.length() + (long) ENTRY_OCTETS * statuses.size();
    for (Header header : headers) {
      octets += ENTRY_OCTETS + header.name().length() + header.value().length();
    }
    for (CheckAddress one : addresses) {
      octets += ENTRY_OCTETS + one.backend().length() + one.address().length();
    }
    return octets;
  }
}
