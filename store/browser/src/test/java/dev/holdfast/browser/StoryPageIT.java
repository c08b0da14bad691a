package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.holdfast.browser.Pages.PHONE;
import static dev.holdfast.browser.Pages.SCREENSHOTS;
import static dev.holdfast.browser.Pages.inspect;
import static dev.holdfast.browser.Pages.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import dev.holdfast.spec.Checks;
import dev.holdfast.spec.story.AnswerLane;
import dev.holdfast.spec.story.CounterexampleFinder;
import dev.holdfast.spec.story.CounterexampleText;
import dev.holdfast.spec.story.Ending;
import dev.holdfast.spec.story.Place;
import dev.holdfast.spec.story.RunningState;
import dev.holdfast.spec.story.Step;
import dev.holdfast.spec.story.Story;
import dev.holdfast.spec.story.StoryPage;
import dev.holdfast.spec.story.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a visitor can step through the page of `holdfast check --html`. The README's picture of
/// the outage is a screenshot from this test.
class StoryPageIT {

  private static final int README_WIDTH = 1100;
  private static final String MARKUP = "</script><!--<img src=x onerror=\"throw 1\">'&amp;%s";

  @AutoClose private static Chromium chromium;

  @TempDir private Path directory;
  private Page page;

  @BeforeAll
  static void startBrowser() {
    chromium = new Chromium();
  }

  @AfterEach
  void stop() {
    try (Page _ = page) {
      chromium.assertNoProblems();
    }
  }

  private void open(Story story, ColorScheme colors, int width) throws IOException {
    Path file = Files.writeString(directory.resolve("run.html"), StoryPage.of(story));
    page = chromium.open(file.toUri().toString(), colors, width);
  }

  private Locator value(String place) {
    return page.locator("#state tr:has(th:text-is('%s')) td".formatted(place));
  }

  @Test
  void theOutageCanBeFollowedByButtonsKeysAndClicks() throws Exception {
    CounterexampleText found =
        CounterexampleFinder.find(Checks.counterexample("Incident_empty").orElseThrow(), _ -> {});
    open(((CounterexampleText.Found) found).story(), ColorScheme.LIGHT, README_WIDTH);
    assertThat(page.locator("h1")).hasText("NeverEmpty is broken at the name api.");
    assertThat(page.locator(".names"))
        .containsText("planner enactor A enactor B api login plans active.api");
    assertThat(page.locator("rect.answer.end title")).hasText("api: no address");

    press(page, "Next");
    assertThat(value("plans")).hasText("{1}");

    page.locator("rect.step:has(title:text('7. Install'))").click();
    assertThat(page.locator("#step .sentence")).hasText("A installs plan 1 at api.");
    assertThat(page.locator("#step .answers")).containsText("api → records of plan 1");
    assertThat(page.locator("#step .call")).hasText("Install(n = A, e = api)");
    assertThat(page.locator("#step")).containsText("active.api 3 → 1");

    page.keyboard().press("ArrowLeft");
    assertThat(value("active.api")).hasText("3");

    page.keyboard().press("End");
    assertThat(page.locator("#state .result")).hasText(new String[] {"active.api1", "plans{2, 3}"});
    inspect(page, "story-outage");

    page.evaluate("document.activeElement.blur(); scrollTo(0, 0)");
    BoundingBox others = page.getByText("Other variables").boundingBox();
    page.screenshot(
        new Page.ScreenshotOptions()
            .setPath(SCREENSHOTS.resolve("outage-2025.png"))
            .setClip(0, 0, README_WIDTH, others.y));
  }

  @Test
  void nextGoesAroundALoopAndValuesStayText() throws IOException {
    open(story(4, 4, OptionalInt.of(3)), ColorScheme.DARK, PHONE);

    press(page, "Result");
    assertThat(page.locator("#step .call")).hasText(MARKUP + "(value = 4 " + MARKUP + ")");
    assertThat(page.locator("h1")).hasText(MARKUP);
    assertThat(page.locator("img")).hasCount(0);
    inspect(page, "story-phone");

    press(page, "Next");
    assertThat(page.locator("#position")).hasText("Step 3 of 4");
    assertThat(value("names.4")).hasText("nothing");
  }

  @Test
  void aLongTraceHasAnOverviewAndFiltersForItsStepsAndItsState() throws IOException {
    open(story(5000, 4321, OptionalInt.empty()), ColorScheme.DARK, README_WIDTH);

    page.keyboard().press("End");
    assertThat(page.locator("#state tr").first()).containsText("names.4321");
    assertThat(page.locator("#list [aria-current]")).containsText("4321. ");
    assertThat(page.locator("#state tr, #list li").count()).isLessThan(500);
    page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "story-long.png")));

    page.getByLabel("Filter the steps").fill("VALUE = 77 ");
    page.locator("#list button").first().click();
    page.getByLabel("Filter the state").fill("names.78");
    assertThat(page.locator("#position")).hasText("Step 77 of 5000");
    assertThat(value("names.78")).hasText("nothing");
  }

  /// Each step writes one name, and every text looks like markup.
  private static Story story(int length, int end, OptionalInt repeatsFrom) {
    RunningState state = new RunningState(Map.of());
    List<Step> steps = new ArrayList<>();
    for (int number = 1; number <= length; number++) {
      Value value = new Value.Atom(number + " " + MARKUP);
      steps.add(
          new Step(
              number % 3 == 0 ? MARKUP : "planner",
              MARKUP,
              Map.of("value", value),
              MARKUP,
              number % 2 == 0 ? MARKUP : "",
              number <= end ? Step.Status.JUDGED : Step.Status.UNCHECKED,
              state.write(Map.of(new Place("names", Integer.toString(number)), value))));
    }
    Ending ending =
        new Ending(Ending.Kind.BROKEN, end, MARKUP, MARKUP, MARKUP, Set.of(), repeatsFrom);
    AnswerLane answers = new AnswerLane(MARKUP, new TreeMap<>(Map.of(0, MARKUP, 2, "none")));
    return new Story(MARKUP, MARKUP, Map.of(), steps, List.of(answers), ending);
  }
}
