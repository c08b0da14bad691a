package dev.holdfast.chaos.measure;

/// An operation of a benchmark failed or gave a wrong result, so the measurement is not valid.
public final class WrongResultException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public WrongResultException(String message) {
    super(message);
  }
}
