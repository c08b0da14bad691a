package dev.holdfast.server.powerdns;

import dev.holdfast.contract.Failure;
import dev.holdfast.server.gateway.Gateway;
import io.grpc.StatusRuntimeException;

/// A failed request, with the HTTP status and the sentence of its response.
final class ApiError extends RuntimeException {

  private static final long serialVersionUID = 1L;

  static final int NOT_FOUND = 404;
  static final int METHOD_NOT_ALLOWED = 405;
  static final int CONFLICT = 409;
  static final int UNPROCESSABLE = 422;

  private final int status;

  /// @param status an HTTP status code
  ApiError(int status, String message) {
    super(message, null, false, false);
    this.status = status;
  }

  static ApiError refused(String message) {
    return new ApiError(UNPROCESSABLE, message);
  }

  /// The error with the HTTP status that the failure has on the node's other paths.
  static ApiError of(StatusRuntimeException failed) {
    return new ApiError(Gateway.httpCode(failed), Failure.of(failed).message());
  }

  int status() {
    return status;
  }
}
