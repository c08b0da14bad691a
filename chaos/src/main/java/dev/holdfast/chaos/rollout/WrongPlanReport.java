package dev.holdfast.chaos.rollout;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.Locale;

/// What the replay of a wrong plan has measured.
///
/// @param names how many the plan changes
/// @param untilAllLive how long the same plan took with a gate that passes
public record WrongPlanReport(int names, Damage atOnce, Damage staged, Duration untilAllLive) {

  /// @param wrongNames how many names had the wrong address at some time
  /// @param longest the longest time for which one of them had it
  /// @param nameSeconds the sum of these times
  /// @param sinceVerdict from the first failure that monitoring reported until all names were right
  public record Damage(
      int wrongNames, Duration longest, double nameSeconds, Duration sinceVerdict) {

    private JsonObject json() {
      JsonObject json = new JsonObject();
      json.addProperty("wrongNames", wrongNames);
      json.addProperty("longestMillis", longest.toMillis());
      json.addProperty("nameSeconds", Math.round(nameSeconds));
      json.addProperty("sinceVerdictMillis", sinceVerdict.toMillis());
      return json;
    }
  }

  /// Whether the stages kept the plan to one per cent of the zone, which also has an apex.
  public boolean passed() {
    return staged.wrongNames() <= (names + 1) / 100 && atOnce.wrongNames() == names;
  }

  public String json() {
    JsonObject json = new JsonObject();
    json.addProperty("passed", passed());
    json.addProperty("names", names);
    json.add("withoutStages", atOnce.json());
    json.add("withStages", staged.json());
    json.addProperty("untilAllLiveMillis", untilAllLive.toMillis());
    return json.toString();
  }

  String text() {
    return String.join(
        "\n",
        row("", "without stages", "with stages"),
        row("names that were wrong", share(atOnce), share(staged)),
        row("longest time for one name", seconds(atOnce.longest()), seconds(staged.longest())),
        row("wrong names x seconds", whole(atOnce.nameSeconds()), whole(staged.nameSeconds())),
        row(
            "from alert to full recovery",
            seconds(atOnce.sinceVerdict()),
            seconds(staged.sinceVerdict())),
        row("repaired by", "an operator", "the store"),
        "",
        "With a passing gate, the same plan reached all %d names in %s."
            .formatted(names, seconds(untilAllLive)));
  }

  private static String row(String label, String left, String right) {
    return "%-34s %-18s %s".formatted(label, left, right);
  }

  private String share(Damage damage) {
    return "%d (%s %%)".formatted(damage.wrongNames(), whole(100.0 * damage.wrongNames() / names));
  }

  private static String whole(double value) {
    return Long.toString(Math.round(value));
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
  }
}
