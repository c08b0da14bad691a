package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.message.Edns;
import dev.holdfast.dns.message.EdnsOption;
import dev.holdfast.dns.subnet.GeoIpFile;
import dev.holdfast.dns.subnet.GeoIpTable;
import dev.holdfast.dns.subnet.InternalNetworks;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Selects the EDNS options of a response.
public final class ResponseOptions {

  private final Optional<EdnsOption> serverId;
  private final ServerCookies cookies;
  private final Supplier<GeoIpTable> geoIp;
  private final Supplier<InternalNetworks> internalNetworks;

  /// For a server without a GeoIP database and without internal networks.
  public ResponseOptions(Optional<String> serverId, ServerCookies cookies) {
    this(serverId, cookies, GeoIpFile.of(Optional.empty()), () -> InternalNetworks.NONE);
  }

  /// @param serverId sent to clients that ask which server answers (NSID, RFC 5001)
  /// @param geoIp called for each query that needs a variant; must be quick and must not block
  /// @param internalNetworks likewise
  public ResponseOptions(
      Optional<String> serverId,
      ServerCookies cookies,
      Supplier<GeoIpTable> geoIp,
      Supplier<InternalNetworks> internalNetworks) {
    this.internalNetworks = internalNetworks;
    this.geoIp = geoIp;
    this.serverId =
        serverId.map(
            id -> new EdnsOption(EdnsOption.SERVER_ID, id.getBytes(StandardCharsets.US_ASCII)));
    this.cookies = cookies;
  }

  /// Without a server id, and with a cookie secret that no other server has.
  public static ResponseOptions standard() {
    return new ResponseOptions(Optional.empty(), ServerCookies.random());
  }

  Supplier<GeoIpTable> geoIp() {
    return geoIp;
  }

  Supplier<InternalNetworks> internalNetworks() {
    return internalNetworks;
  }

  ServerCookies cookies() {
    return cookies;
  }

  /// Checks the cookies of a query, and returns those for its response, or empty if the client sent
  /// none.
  Optional<ServerCookies.Checked> cookies(Edns edns, Client client) {
    return edns instanceof Edns.Offered offered
        ? offered
            .option(EdnsOption.COOKIE)
            .map(option -> cookies.check(option.data(), client.address().getAddress()))
        : Optional.empty();
  }

  /// Returns the options for the response to a query with `edns`.
  ///
  /// @param checked the result of [#cookies]
  /// @param subnet the echo of the client subnet
  List<EdnsOption> of(
      Edns edns,
      Answer answer,
      Optional<ServerCookies.Checked> checked,
      Optional<EdnsOption> subnet,
      Transport transport) {
    if (!(edns instanceof Edns.Offered offered)) {
      return List.of();
    }
    List<EdnsOption> options = new ArrayList<>(2);
    checked.ifPresent(result -> options.add(new EdnsOption(EdnsOption.COOKIE, result.cookies())));
    subnet.ifPresent(options::add);
    if (offered.option(EdnsOption.SERVER_ID).isPresent()) {
      serverId.ifPresent(options::add);
    }
    answer.reason().map(EdnsOption::of).ifPresent(options::add);
    if (transport == Transport.TLS && offered.option(EdnsOption.PADDING).isPresent()) {
      options.add(EdnsOption.padding());
    }
    return options;
  }
}
