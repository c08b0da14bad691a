package dev.holdfast.cli.console;

/// The user's name on this machine, without characters that a client's name may not have.
public final class UserName {

  private static final int MAX = 63;
  private static final String UNKNOWN = "operator";

  private UserName() {}

  /// Java reports a user without a name, as containers have them, as `?`.
  public static String ofThisProcess() {
    String name = System.getProperty("user.name", "").replaceAll("[^!-~]", "");
    return name.isEmpty() || name.equals("?")
        ? UNKNOWN
        : name.substring(0, Math.min(MAX, name.length()));
  }
}
