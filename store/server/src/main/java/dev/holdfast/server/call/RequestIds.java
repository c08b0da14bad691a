package dev.holdfast.server.call;

import com.google.protobuf.Message;
import dev.holdfast.contract.HeaderField;
import dev.holdfast.contract.RequestId;
import dev.holdfast.v1.RequestHeader;

/// Reads the request id from the header of any type of request.
final class RequestIds {

  private RequestIds() {}

  /// The id of a request; empty where it has none, or one that is not safe to print.
  static String of(Object request) {
    return request instanceof Message message
        ? HeaderField.of(message)
            .map(message::getField)
            .filter(RequestHeader.class::isInstance)
            .map(header -> ((RequestHeader) header).getRequestId())
            .filter(RequestId::isValid)
            .orElse("")
        : "";
  }
}
