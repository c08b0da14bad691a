package dev.holdfast.dns.namedconf;

import dev.holdfast.dns.zonefile.FilePosition;

/// A configuration of BIND that cannot be read. The message has the file, the line and the cause.
public final class InvalidNamedConfException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  InvalidNamedConfException(FilePosition position, String reason) {
    super(position + ": " + reason);
  }
}
