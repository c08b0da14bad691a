package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.TextFormat;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.process.Program;
import dev.holdfast.server.RunningNode;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.CreateZoneRequest;
import org.junit.jupiter.api.Test;

/// Goal: the page of the traffic shows any name as text, narrows to a zone, and names a node that
/// is missing.
class TrafficIT {
  private static final String MARKUP = "<img/src=x><b>bold</b>.example.";
  private static final String LONG_NAME = ("x".repeat(60) + ".").repeat(3) + "invalid.";
  private static final String ZONE =
      """
      name: 'example.'
      soa {primary_name_server: 'ns.invalid.' responsible_mailbox: 'hostmaster.example.' ttl_seconds: 60
           refresh_seconds: 7200 retry_seconds: 900 expire_seconds: 1209600 minimum_seconds: 60}
      apex {type: 'NS' ttl_seconds: 60 values: 'ns.invalid.'}
      """;

  private static String dig(TestCluster cluster, String name) throws Exception {
    return Program.of(
            "dig",
            "@127.0.0.1",
            "-p",
            String.valueOf(cluster.leader().config().self().dns().port()),
            "+tries=1",
            "+timeout=120",
            "+noidnin",
            "+noidnout",
            name)
        .output();
  }

  @Test
  void showsTheTrafficOfTheNodesThatAnswer() throws Exception {
    try (TestCluster cluster = TestCluster.startThree();
        HoldfastClient client = cluster.client("ada");
        Chromium chromium = new Chromium()) {
      client.zones().create(TextFormat.parse(ZONE, CreateZoneRequest.class));
      await().atMost(TestTimeouts.WAIT).until(() -> dig(cluster, MARKUP).contains("NXDOMAIN"));
      dig(cluster, LONG_NAME);
      String console =
          "http://%s/console#/traffic".formatted(cluster.leader().config().self().http());
      RunningNode stopped = cluster.follower();
      cluster.stop(stopped);

      Page page = chromium.open(console, ColorScheme.LIGHT, Pages.DESKTOP);
      Locator names = Pages.region(page, "Names");
      assertThat(names).containsText(MARKUP);
      assertThat(names).containsText(LONG_NAME);
      assertThat(names.locator("img, b")).hasCount(0);
      assertThat(Pages.region(page, "Client networks")).containsText("127.0.0.0/24");
      assertThat(page.locator("main"))
          .containsText("The queries of %s are missing".formatted(stopped.config().node()));
      Pages.inspect(page, "traffic");
      page.setViewportSize(Pages.PHONE, 900);
      Pages.inspect(page, "traffic-phone");

      Pages.region(page, "Zones").getByRole(AriaRole.LINK).click();
      assertThat(page.locator("input[name=zone]")).hasValue("example.");
      assertThat(names).containsText(MARKUP);
      assertThat(names).not().containsText(LONG_NAME);
      page.locator("input[name=zone]").fill("missing");
      Pages.press(page, "Show");
      assertThat(page.locator("main")).containsText("no zone missing.");
      chromium.assertNoProblems();
    }
  }
}
