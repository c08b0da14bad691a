package dev.holdfast.dns.zonefile;

/// Thrown if a file needs more memory than this JVM has. The reader releases everything it has
/// read, so that the program can continue.
public final class OutOfHeapException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private static final int MEBIBYTE = 1 << 20;

  OutOfHeapException() {
    super(reason());
  }

  /// Why a file cannot be used, and what to do.
  public static String reason() {
    return "it does not fit into the heap of %d MiB; split it, or set HOLDFAST_JAVA_OPTIONS=-Xmx2g or more"
        .formatted(Runtime.getRuntime().maxMemory() / MEBIBYTE);
  }
}
