package dev.holdfast.mapping;

import java.time.Duration;
import java.util.regex.Pattern;

/// The limits of pools and health checks, for plan files and for requests. Planners put the texts
/// of a check into their requests and reports as they are, so a request may state only what a plan
/// file can.
public final class DefinitionLimits {

  public static final Duration MIN_INTERVAL = Duration.ofMillis(100);
  public static final Duration MAX_INTERVAL = Duration.ofHours(1);

  /// The greatest `rise` and `fall` of a check.
  public static final int MAX_RESULTS = 100;

  public static final Duration MIN_TIMEOUT = Duration.ofMillis(10);

  /// A check holds one of the planner's sockets for this long.
  public static final Duration MAX_TIMEOUT = Duration.ofMinutes(2);

  public static final int MAX_STATUS_RANGES = 32;
  public static final int MAX_HEADERS = 32;

  /// The expected text is a part of the key of each backend's check.
  public static final int MAX_EXPECTED_BODY = 255;

  public static final int HIGHEST_PORT = 0xffff;
  public static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+");
  public static final Pattern PATH = Pattern.compile("/[!-~]*");

  /// The pools of one rule, including its fallbacks.
  public static final int MAX_POOLS = 100;

  public static final int MAX_POOL_NAME = 255;
  public static final int MAX_TEXT = 8_192;
  public static final Pattern LINE = Pattern.compile("\\P{Cc}*");
  public static final Pattern POINTER = Pattern.compile("/\\P{Cc}*");

  private DefinitionLimits() {}
}
