package dev.holdfast.dns.responder;

import dev.holdfast.dns.message.Edns;

/// The transport of a request and its response.
public enum Transport {
  UDP {
    @Override
    public int limit(Edns edns) {
      return switch (edns) {
        case Edns.Absent _ -> Edns.MIN_PAYLOAD_OCTETS;
        case Edns.Offered offered ->
            Math.clamp(offered.payloadOctets(), Edns.MIN_PAYLOAD_OCTETS, UDP_PAYLOAD_OCTETS);
      };
    }
  },
  TCP {
    @Override
    public int limit(Edns edns) {
      return TCP_MESSAGE_OCTETS;
    }
  },
  TLS {
    @Override
    public int limit(Edns edns) {
      return TCP_MESSAGE_OCTETS;
    }
  };

  /// The longest datagram sent and accepted: it passes every usual network without fragmentation.
  public static final int UDP_PAYLOAD_OCTETS = 1232;

  /// The longest message that TCP's length prefix can announce.
  public static final int TCP_MESSAGE_OCTETS = 0xffff;

  /// The greatest length of a response to a query with `edns`.
  public abstract int limit(Edns edns);
}
