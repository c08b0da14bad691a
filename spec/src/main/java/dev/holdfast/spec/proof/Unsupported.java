package dev.holdfast.spec.proof;

/// An operation on values has no sound translation. The code that knows the expression catches this
/// exception, and adds the module and the line.
final class Unsupported extends RuntimeException {

  private static final long serialVersionUID = 1L;

  Unsupported(String cause) {
    super(cause);
  }
}
