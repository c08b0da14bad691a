package dev.holdfast.dns.responder;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.message.Edns;
import dev.holdfast.dns.message.EdnsOption;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Selects the EDNS options of a response.
public final class ResponseOptions {

  private final Optional<EdnsOption> serverId;
  private final ServerCookies cookies;

  /// @param serverId sent to clients that ask which server answers (NSID, RFC 5001)
  public ResponseOptions(Optional<String> serverId, ServerCookies cookies) {
    this.serverId =
        serverId.map(
            id -> new EdnsOption(EdnsOption.SERVER_ID, id.getBytes(StandardCharsets.US_ASCII)));
    this.cookies = cookies;
  }

  /// Without a server id, and with a cookie secret that no other server has.
  public static ResponseOptions standard() {
    return new ResponseOptions(Optional.empty(), ServerCookies.random());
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
  List<EdnsOption> of(
      Edns edns, Answer answer, Optional<ServerCookies.Checked> checked, Transport transport) {
    if (!(edns instanceof Edns.Offered offered)) {
      return List.of();
    }
    List<EdnsOption> options = new ArrayList<>(2);
    checked.ifPresent(result -> options.add(new EdnsOption(EdnsOption.COOKIE, result.cookies())));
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
