package dev.holdfast.client;

/// No node accepted the call in time. Nothing was changed.
public final class UnreachableException extends HoldfastException {

  private static final long serialVersionUID = 1L;

  UnreachableException(String message) {
    super(message);
  }
}
