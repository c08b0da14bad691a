package dev.holdfast.dns.update;

import dev.holdfast.dns.responder.Client;
import dev.holdfast.dns.responder.Reply;
import java.util.concurrent.CompletableFuture;

/// Answers UPDATE messages.
@FunctionalInterface
public interface UpdateHandler {

  /// The third octet of an UPDATE request's header, without its flags: QR is 0, and the opcode is 5
  /// (RFC 2136, section 1.3).
  int OPCODE_BITS = 5 << 3;

  /// The response to `request`, for which [#isUpdate] holds. Returns at once. The future is
  /// cancelled if the request gets no response.
  CompletableFuture<Reply.Message> answer(byte[] request, Client client);

  /// Whether `message` is a request with the opcode UPDATE.
  static boolean isUpdate(byte[] message) {
    return message.length >= 12 && (message[2] & 0xf8) == OPCODE_BITS;
  }
}
