package dev.holdfast.dns.dnstap;

import com.google.protobuf.CodedOutputStream;
import dev.holdfast.dns.responder.Reply;
import dev.holdfast.dns.traffic.DnsExchange;
import dev.holdfast.dns.update.UpdateHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/// Encodes the Protobuf messages of `dnstap.proto`.
///
/// @param identity the name of the server
/// @param version the name and version of its software
record DnstapEncoder(String identity, String version) {
  // The fields of Dnstap, and its only type.
  private static final int IDENTITY = 1;
  private static final int VERSION = 2;
  private static final int MESSAGE = 14;
  private static final int DNSTAP_TYPE = 15;
  private static final int TYPE_MESSAGE = 1;

  // The fields of Message.
  private static final int TYPE = 1;
  private static final int SOCKET_FAMILY = 2;
  private static final int SOCKET_PROTOCOL = 3;
  private static final int QUERY_ADDRESS = 4;
  private static final int QUERY_PORT = 6;
  private static final int QUERY_TIME_SEC = 8;
  private static final int QUERY_TIME_NSEC = 9;
  private static final int QUERY_MESSAGE = 10;
  private static final int RESPONSE_TIME_SEC = 12;
  private static final int RESPONSE_TIME_NSEC = 13;
  private static final int RESPONSE_MESSAGE = 14;

  // The values of its enumerations.
  private static final int AUTH_QUERY = 1;
  private static final int AUTH_RESPONSE = 2;
  private static final int UPDATE_QUERY = 13;
  private static final int UPDATE_RESPONSE = 14;
  private static final int INET = 1;
  private static final int INET6 = 2;
  private static final int UDP = 1;
  private static final int TCP = 2;
  private static final int DOT = 3;

  private static final int USUAL_BYTES = 256;

  private interface Fields {
    void writeTo(CodedOutputStream out) throws IOException;
  }

  byte[] query(DnsExchange exchange) throws IOException {
    return envelope(out -> {
      writeCommon(isUpdate(exchange) ? UPDATE_QUERY : AUTH_QUERY, exchange, out);
      out.writeByteArray(QUERY_MESSAGE, exchange.request());
    });
  }

  byte[] response(DnsExchange exchange, Reply.Message response) throws IOException {
    return envelope(out -> {
      writeCommon(isUpdate(exchange) ? UPDATE_RESPONSE : AUTH_RESPONSE, exchange, out);
      out.writeUInt64(RESPONSE_TIME_SEC, exchange.repliedAt().getEpochSecond());
      out.writeFixed32(RESPONSE_TIME_NSEC, exchange.repliedAt().getNano());
      out.writeByteArray(RESPONSE_MESSAGE, response.octets());
    });
  }

  private static boolean isUpdate(DnsExchange exchange) {
    return UpdateHandler.isUpdate(exchange.request());
  }

  private static void writeCommon(int type, DnsExchange exchange, CodedOutputStream out)
      throws IOException {
    byte[] address = exchange.client().address().getAddress();
    out.writeEnum(TYPE, type);
    out.writeEnum(SOCKET_FAMILY, address.length == 4 ? INET : INET6);
    out.writeEnum(
        SOCKET_PROTOCOL,
        switch (exchange.client().transport()) {
          case UDP -> UDP;
          case TCP -> TCP;
          case TLS -> DOT;
        });
    out.writeByteArray(QUERY_ADDRESS, address);
    out.writeUInt32(QUERY_PORT, exchange.client().port());
    out.writeUInt64(QUERY_TIME_SEC, exchange.receivedAt().getEpochSecond());
    out.writeFixed32(QUERY_TIME_NSEC, exchange.receivedAt().getNano());
  }

  private byte[] envelope(Fields message) throws IOException {
    return encode(out -> {
      out.writeString(IDENTITY, identity);
      out.writeString(VERSION, version);
      out.writeByteArray(MESSAGE, encode(message));
      out.writeEnum(DNSTAP_TYPE, TYPE_MESSAGE);
    });
  }

  private static byte[] encode(Fields fields) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(USUAL_BYTES);
    CodedOutputStream out = CodedOutputStream.newInstance(bytes, USUAL_BYTES);
    fields.writeTo(out);
    out.flush();
    return bytes.toByteArray();
  }
}
