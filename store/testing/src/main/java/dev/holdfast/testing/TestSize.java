package dev.holdfast.testing;

/// The size at which a test with the tag `long` runs.
///
/// Every run of CI uses the small size, which must still reach the fault that the test looks for.
/// `-Dtests.size=full` selects the full size.
public final class TestSize {

  private static final String PROPERTY = "tests.size";

  private TestSize() {}

  public static boolean isFull() {
    String size = System.getProperty(PROPERTY, "small");
    return switch (size) {
      case "small" -> false;
      case "full" -> true;
      default ->
          throw new IllegalArgumentException(
              "%s is '%s'; use small or full".formatted(PROPERTY, size));
    };
  }

  public static <T> T choose(T small, T full) {
    return isFull() ? full : small;
  }
}
