package dev.holdfast.spec;

/// A program that runs a check of about a minute, and reports when it has started.
final class LongRun {

  private LongRun() {}

  public static void main(String... args) throws InterruptedException {
    Checker.run(
        Checks.matching("Claims_two_endpoints_long"),
        new ProgressListener() {
          @Override
          public void progressed(Check check, long distinctStates) {
            System.out.println(distinctStates);
          }
        });
  }
}
