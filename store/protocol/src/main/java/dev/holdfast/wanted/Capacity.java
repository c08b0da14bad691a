package dev.holdfast.wanted;

/// Where a backend reports its capacity, which becomes its weight: a URL that returns JSON.
///
/// @param isSecure whether it is an HTTPS URL
/// @param pointer to the number, as in RFC 6901: `/free/requests`
public record Capacity(boolean isSecure, String host, int port, String path, String pointer) {
  @Override
  public String toString() {
    return "capacity at port " + port + ", " + host + path + ", " + pointer;
  }
}
