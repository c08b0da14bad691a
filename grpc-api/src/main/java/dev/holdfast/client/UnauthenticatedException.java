package dev.holdfast.client;

import dev.holdfast.contract.Failure;

/// The client's certificate or token is missing or invalid. Nothing was changed.
public final class UnauthenticatedException extends HoldfastException {

  private static final long serialVersionUID = 1L;

  UnauthenticatedException(Failure.Unauthenticated unknown) {
    super(unknown.message());
  }
}
