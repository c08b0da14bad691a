import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// Downloads and unpacks the Maven that `./mvnw` runs, on a machine that has a JDK and nothing
/// else: no curl, no unzip.
///
/// Started as `java FetchMaven.java URL SHA-512 DIR`. An archive with another digest is refused,
/// and the directory appears in one move, so that neither a broken download nor two builds at once
/// leave anything half unpacked.
void main(String[] args) throws Exception {
  // By default, Java sends no password to a proxy when it asks for a tunnel.
  System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
  var source = args[0];
  var target = Path.of(args[2]);
  try {
    var archive = download(URI.create(source));
    requireDigest(args[1], archive);
    Files.createDirectories(target.getParent());
    var unpacked = Files.createTempDirectory(target.getParent(), "unpacking-");
    unpack(archive, unpacked);
    publish(unpacked, target);
  } catch (IOException | IllegalArgumentException failure) {
    System.err.println("Maven could not be fetched from " + source + ": " + reason(failure));
    System.exit(1);
  }
}

String reason(Exception failure) {
  if (failure instanceof ConnectException) {
    return "no connection could be made";
  }
  return failure.getClass() == IOException.class ? failure.getMessage() : failure.toString();
}

/// Follows redirects by itself, because each address may need another proxy, or none.
byte[] download(URI first) throws IOException, InterruptedException {
  var source = first;
  for (int redirects = 0; redirects < 10; redirects++) {
    var response = get(source);
    if (response.statusCode() == 200) {
      return response.body();
    }
    var next = response.headers().firstValue("Location");
    if (next.isEmpty()) {
      throw new IOException("the server answered HTTP " + response.statusCode());
    }
    source = source.resolve(next.get());
  }
  throw new IOException("the server redirects too often");
}

HttpResponse<byte[]> get(URI source) throws IOException, InterruptedException {
  var client = HttpClient.newBuilder().connectTimeout(Duration.ofMinutes(1));
  var request = HttpRequest.newBuilder(source).timeout(Duration.ofMinutes(5));
  var proxy = Proxy.of(source);
  proxy.ifPresent(
      it -> client.proxy(ProxySelector.of(new InetSocketAddress(it.host(), it.port()))));
  proxy.flatMap(Proxy::authorization).ifPresent(it -> request.header("Proxy-Authorization", it));
  try (var http = client.build()) {
    var response = http.send(request.build(), BodyHandlers.ofByteArray());
    if (response.statusCode() == 407) {
      throw new IOException(
          "the user or password is missing or wrong (HTTP 407); write user:password@host:port");
    }
    return response;
  } catch (IOException failure) {
    throw proxy
        .map(it -> new IOException("with " + it + ", " + reason(failure), failure))
        .orElse(failure);
  }
}

/// The HTTP proxy that curl would take from the environment. Java reads only system properties.
record Proxy(String variable, String host, int port, Optional<String> authorization) {

  private static final String DEFAULT_PORT = "1080";
  private static final Pattern FORM =
      Pattern.compile(
          "(?i:http://)?(?:(?<user>[^/]*)@)?(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?(?:/.*)?");

  static Optional<Proxy> of(URI source) throws IOException {
    // Curl ignores HTTP_PROXY, because web servers set it from a header of the request.
    var variable =
        (source.getScheme().equalsIgnoreCase("https")
                ? firstSet("https_proxy", "HTTPS_PROXY")
                : firstSet("http_proxy"))
            .or(() -> firstSet("all_proxy", "ALL_PROXY"));
    return variable.isEmpty() || isExempt(source.getHost())
        ? Optional.empty()
        : Optional.of(read(variable.get()));
  }

  private static Optional<String> firstSet(String... variables) {
    return Stream.of(variables)
        .filter(it -> !System.getenv().getOrDefault(it, "").isEmpty())
        .findFirst();
  }

  /// The error leaves out the value, which may contain a password.
  private static Proxy read(String variable) throws IOException {
    var parts = FORM.matcher(System.getenv(variable));
    int port =
        parts.matches()
            ? Integer.parseInt(Optional.ofNullable(parts.group("port")).orElse(DEFAULT_PORT))
            : 0;
    if (port < 1 || port > 65_535) {
      throw new IOException(
          variable + " must name an HTTP proxy, as [http://][user:password@]host[:port]");
    }
    return new Proxy(
        variable,
        parts.group("host"),
        port,
        Optional.ofNullable(parts.group("user")).map(Proxy::basic));
  }

  /// Only `%` with two hexadecimal digits is an escape. Any other `%`, and `+`, stand for
  /// themselves.
  private static String basic(String user) {
    var escaped = user.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
    var plain =
        URLDecoder.decode(escaped, StandardCharsets.UTF_8) + (user.contains(":") ? "" : ":");
    return "Basic " + Base64.getEncoder().encodeToString(plain.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isExempt(String host) {
    var list = firstSet("no_proxy", "NO_PROXY").map(System::getenv).orElse("");
    var address = address(host);
    return list.equals("*")
        || Stream.of(list.split("[,\\s]+"))
            .anyMatch(entry ->
                address.isPresent()
                    ? isInNetwork(address.get(), entry)
                    : domain(host).endsWith(domain(entry)));
  }

  /// The leading dot keeps `ample.org` from matching `example.org`.
  private static String domain(String name) {
    return "." + name.replaceAll("^\\.|\\.$", "").toLowerCase(Locale.ROOT);
  }

  /// @param entry an address, or a network such as `10.0.0.0/8`
  private static boolean isInNetwork(byte[] address, String entry) {
    var parts = entry.split("/(?=\\d{1,3}$)");
    int hostBits = parts.length == 1 ? 0 : address.length * Byte.SIZE - Integer.parseInt(parts[1]);
    return address(parts[0])
        .filter(network -> network.length == address.length)
        .map(network -> new BigInteger(1, network).xor(new BigInteger(1, address)))
        .filter(difference -> difference.bitLength() <= hostBits)
        .isPresent();
  }

  private static Optional<byte[]> address(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host).getAddress());
    } catch (IllegalArgumentException isName) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return "the proxy " + host + ":" + port + " of " + variable;
  }
}

void requireDigest(String expected, byte[] archive) throws Exception {
  var found = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-512").digest(archive));
  if (!found.equals(expected)) {
    throw new IOException("its SHA-512 is " + found + " where " + expected + " is expected");
  }
}

/// Unpacks without the archive's own top directory.
void unpack(byte[] archive, Path into) throws IOException {
  try (var zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
    for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
      var file =
          into.resolve(entry.getName().substring(entry.getName().indexOf('/') + 1)).normalize();
      if (!file.startsWith(into)) {
        throw new IOException("the archive holds a path outside of itself: " + entry.getName());
      }
      if (entry.isDirectory()) {
        Files.createDirectories(file);
      } else {
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
  }
  if (!into.resolve("bin/mvn").toFile().setExecutable(true, false)) {
    throw new IOException("the archive holds no bin/mvn");
  }
}

void publish(Path unpacked, Path target) throws IOException {
  try {
    Files.move(unpacked, target);
  } catch (IOException failure) {
    // Another build may have been quicker; its Maven is as good as ours.
    if (!Files.isExecutable(target.resolve("bin/mvn"))) {
      throw failure;
    }
  }
}
