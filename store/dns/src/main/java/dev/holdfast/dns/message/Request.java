package dev.holdfast.dns.message;

import dev.holdfast.dns.lookup.Rcode;
import java.util.Optional;

/// A received message.
public sealed interface Request {

  /// A query that can be answered.
  record Query(Header header, Question question, Edns edns) implements Request {}

  /// A message that gets an error and no data.
  ///
  /// @param question empty if it cannot be read
  record Rejected(Header header, Rcode rcode, Optional<Question> question, Edns edns)
      implements Request {}

  /// A query without a question and with a cookie, which asks for a server's cookie (RFC 7873,
  /// section 5.4).
  record CookieQuery(Header header, Edns.Offered edns) implements Request {

    private static final int CLIENT_COOKIE_OCTETS = 8;

    /// Whether the client already has a cookie of a server.
    public boolean hasServerCookie() {
      return edns.option(EdnsOption.COOKIE)
          .filter(cookies -> cookies.data().length > CLIENT_COOKIE_OCTETS)
          .isPresent();
    }
  }

  /// A query with a signature (TSIG), which is not verified yet.
  record Signed(Query query) implements Request {}

  /// A response, or too few octets for a header. Replying could start an endless exchange between
  /// two servers.
  record Ignored() implements Request {}
}
