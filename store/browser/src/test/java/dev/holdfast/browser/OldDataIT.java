package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.holdfast.browser.Pages.DESKTOP;
import static dev.holdfast.browser.Pages.inspect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.HoldfastClient;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a page whose data is old says so within 15 seconds. The tests move the browser's clock by
/// exactly that time, so a slow machine does not change their result.
class OldDataIT {

  private static final long PROMISED_MILLIS = 15_000;
  private static final String WARNING = "This page is out of date";

  @AutoClose private static Cluster cluster;
  @AutoClose private static Chromium chromium;

  @BeforeAll
  static void start() throws InterruptedException {
    cluster = Cluster.start(ClusterOptions.small("old-data").withNodes("n1"));
    try (HoldfastClient client = cluster.client("ada")) {
      client.zones().create(EmptyZone.named("eu.example."));
      new ExampleData(client).put("www.eu.example.", "192.0.2.1");
    }
    chromium = new Chromium();
  }

  @AfterEach
  void pagesHaveNoErrors() {
    chromium.assertNoProblems();
  }

  /// Opens a page, and stops its clock at a moment when it shows `text` and no warning.
  private static Page openAndPause(String view, String text) {
    Page page =
        chromium.open(
            "http://%s/console#/%s".formatted(cluster.nodes().getFirst().httpAddress(), view),
            ColorScheme.DARK,
            DESKTOP);
    page.clock().install();
    page.clock().pauseAt(System.currentTimeMillis() + Duration.ofHours(1).toMillis());
    // With its clock stopped, the page does not repeat a read that has failed on a stalled machine.
    await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> {
          page.reload();
          assertThat(page.locator("main")).containsText(text);
        });
    assertThat(page.locator("main")).not().containsText(WARNING);
    return page;
  }

  @Test
  void theOverviewStopsSayingThatDnsIsWellWhileItsNodeHangs() {
    NodeProcess node = cluster.nodes().getFirst();
    try (Page page = openAndPause("", "DNS is healthy")) {
      node.hold();
      try {
        page.clock().runFor(PROMISED_MILLIS);

        assertThat(page.locator(".outdated")).containsText(WARNING);
        assertThat(page.locator("h1")).hasText("The state of DNS is unknown.");
        page.clock().resume();
        inspect(page, "hanging-node");
      } finally {
        node.release();
      }
      assertThat(page.locator("h1")).containsText("DNS is healthy");
      assertThat(page.locator(".outdated")).hasCount(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "endpoint/www.eu.example., Explain, last-edit",
    "plan, ListPlans, No plan",
    "plan/99, GetPlan, does not have this plan",
    "pools, ListBackends, No planner",
    "audit, ReadJournal, CreateZone",
    "drift, ListDrift, No planner",
    "zones, ListZoneSummaries, eu.example."
  })
  void aPageWarnsIfOneOfItsReadsHangsWhileTheOthersGoOn(String view, String call, String text) {
    try (Page page = openAndPause(view, text)) {
      page.route("**/" + call, _ -> {});

      for (int second = 0; second < PROMISED_MILLIS / 1000; second++) {
        page.clock().runFor(1000);
      }

      assertThat(page.locator(".outdated")).containsText(WARNING);
    }
  }
}
