package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.holdfast.browser.Pages.DESKTOP;
import static dev.holdfast.browser.Pages.region;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NodeReport;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestSource;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.StatusRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Goal: the console shows the commit of plan files, with its author and subject as text.
class CommitsIT {

  @AutoClose private final Chromium chromium = new Chromium();

  @AfterEach
  void pagesHaveNoErrors() {
    chromium.assertNoProblems();
  }

  @Test
  void showsTheSubjectOfACommitAsTextInEveryView() {
    try (TestCluster own = TestCluster.start();
        HoldfastClient client = own.client("ada")) {
      ExampleData data = new ExampleData(client);
      data.beginRollOut("example.");
      TestSource source = new TestSource(own.leader(), "dns", ExampleData.HOSTILE);
      data.enact(
          "",
          source.plan(
              source.version("p1", "ab", TestSource.files("example.", 2)),
              "new.example.",
              "192.0.2.7"));
      long plan =
          source.plan(
              source.version("p1", "ab", TestSource.files("example.", 2)),
              "b.example.",
              "192.0.2.7");
      source.offer("p2", "a", TestSource.files("example.", 1));
      String console =
          "http://%s/console#/"
              .formatted(
                  NodeReport.answers(client.cluster().reports(StatusRequest.getDefaultInstance()))
                      .getFirst()
                      .getMembers(0)
                      .getHttpAddress());
      for (String view :
          List.of("", "plan", "plan/" + plan, "endpoint/new.example.", "audit/bbbbbbbb", "zones")) {
        try (Page page = chromium.open(console + view, ColorScheme.LIGHT, DESKTOP)) {
          assertThat(page.locator("main"))
              .containsText("commit bbbbbbbb by Ada: " + ExampleData.HOSTILE);
          assertThat(page.locator("main img")).hasCount(0);
        }
      }
      try (Page page = chromium.open(console + "drift", ColorScheme.LIGHT, DESKTOP)) {
        source.report("p2", "example.");
        client.planners().report(ReportPlannerRequest.newBuilder().setPlanner("old").build());
        assertThat(region(page, "Names")).containsText("files are behind");
        assertThat(region(page, "Planners")).containsText("not protected");
        assertThat(region(page, "Sources")).containsText(ExampleData.HOSTILE);
        assertThat(page.locator("main img")).hasCount(0);
        assertThat(Chromium.violations(page)).isEmpty();
        page.screenshot(
            new Page.ScreenshotOptions().setPath(Path.of("target", "console-sources.png")));
      }
    }
  }
}
