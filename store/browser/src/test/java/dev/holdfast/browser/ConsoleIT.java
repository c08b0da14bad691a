package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.holdfast.browser.Pages.DESKTOP;
import static dev.holdfast.browser.Pages.PHONE;
import static dev.holdfast.browser.Pages.REASON;
import static dev.holdfast.browser.Pages.SCREENSHOTS;
import static dev.holdfast.browser.Pages.concerns;
import static dev.holdfast.browser.Pages.confirm;
import static dev.holdfast.browser.Pages.confirmDespiteWarnings;
import static dev.holdfast.browser.Pages.press;
import static dev.holdfast.browser.Pages.region;
import static dev.holdfast.browser.Pages.submit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.from;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.mapping.Advice;
import dev.holdfast.testing.Shell;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.GrantedOverride;
import dev.holdfast.v1.ListFreezesRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.UndrainRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Goal: every view shows what the cluster holds, and its changes do what their preview showed.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {

  /// A plan that another has replaced, so the store refuses it.
  private static final long SUPERSEDED = 2;

  private static Cluster cluster;
  private static Chromium chromium;
  private static long sealed;

  @BeforeAll
  static void start() throws InterruptedException {
    // The example data fill the usual heap of a small node. The last -Xmx counts.
    ClusterOptions small = ClusterOptions.small("console");
    List<String> jvm = Stream.concat(small.jvm().stream(), Stream.of("-Xmx384m")).toList();
    cluster =
        Cluster.start(
            small
                .withJvm(jvm)
                .withElectionTimeout(TestTimeouts.ELECTION_MIN, TestTimeouts.ELECTION_MAX));
    try (HoldfastClient client = cluster.client("ada")) {
      sealed = new ExampleData(client).create();
      new ExampleData(client).reportDrift();
    }
    chromium = new Chromium();
  }

  @AfterAll
  static void stop() {
    chromium.close();
    cluster.close();
  }

  @AfterEach
  void pagesHaveNoErrors() {
    chromium.assertNoProblems();
  }

  private static Page open(String view, ColorScheme colors, int width) {
    String address = cluster.nodes().getFirst().httpAddress();
    return chromium.open("http://%s/console#/%s".formatted(address, view), colors, width);
  }

  private static Page open(String view) {
    return open(view, ColorScheme.LIGHT, DESKTOP);
  }

  @ParameterizedTest
  @EnumSource(names = {"LIGHT", "DARK"})
  void everyViewIsAccessible(ColorScheme colors) {
    List<Object> violations = new ArrayList<>();
    for (String view :
        List.of(
            "",
            "endpoint",
            "endpoint/api.eu.example.",
            "plan",
            "plan/" + SUPERSEDED,
            "pools",
            "audit",
            "zones",
            "drift")) {
      try (Page page = open(view, colors, colors == ColorScheme.LIGHT ? DESKTOP : PHONE);
          HoldfastClient client = cluster.client("planner-1")) {
        new ExampleData(client).reportBackends();
        assertThat(page.locator("tbody tr").first()).isVisible();
        violations.addAll(Chromium.violations(page));
        assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
            .isEqualTo(true);
      }
    }
    assertThat(violations).isEmpty();
  }

  /// Runs first, while the store has only the example data.
  @Test
  @Order(1)
  void showsNodesRefusalsAndFreezes() {
    try (Page page = open("")) {
      assertThat(region(page, "Nodes").locator("li")).hasCount(3);
      assertThat(region(page, "Nodes")).containsText("leader");
      assertThat(page.locator("details").first()).containsText("stale-generation");
      assertThat(concerns(page)).containsText("maintenance of the network");
    }
  }

  @Test
  void leadsFromTheOverviewToTheDriftAndShowsTextOfFilesAsText() {
    try (Page page = open("")) {
      concerns(page).getByText("error in a file").click();

      assertThat(region(page, "Names")).containsText("name-8.eu.example.");
      assertThat(region(page, "Names")).containsText(ExampleData.HOSTILE);
      assertThat(page.locator("main img")).hasCount(0);
      assertThat(region(page, "Next steps")).containsText("holdfast records give-back NAME");
      assertThat(region(page, "Planners")).containsText("planner-1");
      page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "console-drift.png")));

      region(page, "Planners").getByText("us.example.").click();

      assertThat(page.locator("h1")).hasText("Drift in us.example.");
      assertThat(region(page, "Names").locator("tbody tr")).hasCount(1);
    }
  }

  @Test
  void findsOneNameAmongManyAndShowsItsAnswers() {
    try (Page page = open("endpoint")) {
      assertThat(page.getByRole(AriaRole.SEARCHBOX)).isVisible();
      page.keyboard().press("/");
      page.keyboard().type("name-99999");
      page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("name-99999.")).click();
      assertThat(region(page, "Answers now").locator("tbody tr")).hasCount(3);
      assertThat(region(page, "Answers now")).containsText("A 60 192.0.2.249");
    }
  }

  @Test
  @Order(2)
  void rollsBackAsPreviewed() {
    try (Page page = open("endpoint/api.eu.example.")) {
      assertThat(region(page, "Answers now")).containsText("192.0.2.4");
      press(page, "Roll back");
      assertThat(page.locator("dialog .removed")).containsText("192.0.2.4");
      assertThat(page.locator("dialog .added")).hasCount(2);
      page.screenshot(
          new Page.ScreenshotOptions().setPath(SCREENSHOTS.resolve("console-endpoint.png")));
      confirm(page, "Roll back");
      assertThat(region(page, "Answers now")).containsText("192.0.2.3");
      assertThat(page.locator("main")).containsText("rolled back: the test asks for it");
      press(page, "Unfreeze");
      confirm(page, "Unfreeze");
      assertThat(page.locator(".frozen")).hasCount(0);
    }
  }

  @Test
  void aRollbackThatTakesTheLastAddressNeedsAConfirmation() {
    String name = "token.eu.example.";
    try (Page page = open("endpoint/" + name);
        HoldfastClient client = cluster.client("ada")) {
      ExampleData data = new ExampleData(client);
      data.put(name, "TXT", "\"token\"");
      data.put(name, "192.0.2.8");
      assertThat(region(page, "Edits")).containsText("192.0.2.8");
      press(page, "Roll back");
      assertThat(page.getByLabel("Warnings")).containsText(name + " would have no address left.");
      assertThat(page.locator("dialog .removed")).hasText("− A 60 192.0.2.8");
      confirmDespiteWarnings(page, "Roll back");
      assertThat(region(page, "Answers now")).not().containsText("192.0.2.8");
    }
  }

  @Test
  void freezesAndUnfreezesEndpoint() {
    String name = "name-5.eu.example.";
    try (Page page = open("endpoint/" + name);
        HoldfastClient client = cluster.client("ada")) {
      press(page, "Freeze");
      assertThat(page.locator("dialog")).containsText("Freeze " + name);
      confirm(page, "Freeze");
      assertThat(page.locator("main")).containsText("Frozen by anonymous: " + REASON);
      assertThat(freezes(client, name)).isEqualTo(1);
      press(page, "Unfreeze");
      assertThat(page.locator("dialog .effect")).containsText(name);
      confirm(page, "Unfreeze");
      assertThat(page.locator(".frozen")).hasCount(0);
      assertThat(freezes(client, name)).isZero();
    }
  }

  private static long freezes(HoldfastClient client, String name) {
    return client.freezes().list(ListFreezesRequest.newBuilder().setHolding(name).build()).count();
  }

  @Test
  void grantsOneOverrideAndShowsItsIdAfterLostResponse() {
    try (Page page = open("endpoint/web.eu.example.");
        HoldfastClient client = cluster.client("ada")) {
      page.route(
          "**/GrantOverride",
          route -> {
            route.fetch();
            route.abort();
          },
          new Page.RouteOptions().setTimes(1));
      press(page, "Grant an override");
      page.getByLabel("Changes").fill("3");
      submit(page, "Grant an override");
      assertThat(page.locator("dialog")).containsText("does not answer");
      confirm(page, "Grant an override");
      assertThat(page.locator("main")).containsText("is granted");
      List<GrantedOverride> granted = client.overrides().list().toList();
      assertThat(granted).singleElement().returns(3, from(GrantedOverride::getUsesLeft));
      assertThat(page.locator("main")).containsText("--override " + granted.getFirst().getId());
    }
  }

  @Test
  void quotesTheValuesOfACommandAsTheNodeDoes() throws Exception {
    try (Page page = open("drift")) {
      for (String hostile : Shell.HOSTILE) {
        for (String value : List.of(hostile, "-" + hostile)) {
          Object printed =
              page.evaluate(
                  "async it => (await import('/console/advice.js')).command`holdfast a ${it} 60 --at ${it} --now`",
                  value);
          assertThat(printed)
              .isEqualTo(Advice.command("holdfast a %s 60 --at %s --now", value, value));
          assertThat(Shell.arguments(printed.toString())).contains(value);
        }
      }
    }
  }

  @Test
  void enactsReviewedPlan() {
    try (Page page = open("plan/" + sealed)) {
      assertThat(page.locator(".added")).containsText("198.51.100.2");
      press(page, "Enact");
      confirm(page, "Enact");
      assertThat(page.locator("main")).containsText("1 of 1");
    }
  }

  @Test
  void enactsWhatIsNotRefusedAsAnnounced() {
    try (HoldfastClient client = cluster.client("ada")) {
      long plan =
          new ExampleData(client)
              .planAll(
                  "a new network",
                  "198.51.100.7",
                  List.of("name-7.eu.example.", "name-10.eu.example.", "name-11.eu.example."));
      try (Page page = open("plan/" + plan)) {
        assertThat(page.locator("main")).containsText("2 names would change");
        press(page, "Enact");
        assertThat(page.locator("dialog"))
            .containsText("Plan %d goes live at 2 names, and is refused at 1".formatted(plan));
        confirm(page, "Enact");
        assertThat(page.locator("main")).containsText("2 of 3");
      }
    }
  }

  @Test
  void showsATimelineOfEachPlan() {
    try (Page page = open("plan", ColorScheme.LIGHT, PHONE);
        HoldfastClient client = cluster.client("ada")) {
      Locator lanes = region(page, "Timeline").getByRole(AriaRole.IMG);
      assertThat(lanes.last())
          .hasAttribute("aria-label", Pattern.compile("opened .+, sealed .+, made live at .+ UTC"));
      long plan = new ExampleData(client).plan("a mistake", "name-6.eu.example.", "192.0.2.7");
      client.plans().abandon(plan, "a mistake");
      assertThat(lanes.first())
          .hasAttribute(
              "aria-label", Pattern.compile("opened .+, sealed .+, cleaned up at .+ UTC"));
    }
  }

  @Test
  void anOvertakenPlanDoesNotLookStuck() {
    try (Page page = open("plan/" + SUPERSEDED)) {
      assertThat(page.locator("main")).containsText("overtaken, nothing left to do");
    }
  }

  @Test
  void listsSealedPlanUntilItIsLive() {
    try (Page page = open("");
        HoldfastClient client = cluster.client("ada")) {
      ExampleData data = new ExampleData(client);
      long plan = data.plan("a new region", "name-8.eu.example.", "192.0.2.9");
      assertThat(concerns(page)).containsText("a new region");
      data.enact("the enactor is late", plan);
      assertThat(concerns(page)).not().containsText("a new region");
    }
  }

  @Test
  void listsEndpointsRefusedInIndependentMode() {
    try (Page page = open("");
        HoldfastClient client = cluster.client("ada")) {
      client
          .plans()
          .enact(
              EnactPlanRequest.newBuilder()
                  .setGeneration(
                      new ExampleData(client).plan("too early", "name-7.eu.example.", "192.0.2.1"))
                  .setAllEndpoints(true)
                  .setMode(EnactMode.ENACT_MODE_INDEPENDENT)
                  .build());
      assertThat(page.locator("details").first()).containsText("name-7.eu.example. was frozen by");
    }
  }

  @Test
  void showsADrainWithItsReasonAsText() {
    DrainRequest request =
        DrainRequest.newBuilder()
            .setHeader(RequestHeader.newBuilder().setReason("<b>power</b> work"))
            .addNetworks("203.0.113.0/24")
            .build();
    try (HoldfastClient client = cluster.client("ada")) {
      long id = client.drains().drain(request).getDrain().getId();
      try {
        for (String view : List.of("", "pools")) {
          try (Page page = open(view)) {
            assertThat(page.locator("main")).containsText("203.0.113.0/24");
            assertThat(page.locator("main")).containsText("<b>power</b> work");
          }
        }
      } finally {
        client.drains().undrain(UndrainRequest.newBuilder().setId(id).build());
      }
    }
  }

  @Test
  void showsARollOutWithItsStageAndTheAnswerOfItsGateAsText() {
    try (HoldfastClient client = cluster.client("ada")) {
      long plan = new ExampleData(client).beginRollOut("staged.example.");
      try (Page page = open("zones/staged")) {
        assertThat(page.locator("tbody")).containsText("stage 1 of 2, due in");
        assertThat(page.locator("tbody")).containsText("plan %d at 2 names".formatted(plan));
        assertThat(page.locator("tbody")).containsText("unclear: " + ExampleData.HOSTILE);
        assertThat(page.locator("main img")).hasCount(0);
        assertThat(Chromium.violations(page)).isEmpty();
        page.screenshot(
            new Page.ScreenshotOptions()
                .setPath(Path.of("target", "console-rollout.png"))
                .setFullPage(true));
      } finally {
        client.plans().abandon(plan, "the test is over");
      }
    }
  }

  @Test
  void showsTheAnswerOfOneClientAndItsRule() {
    try (HoldfastClient client = cluster.client("ada")) {
      new ExampleData(client).putVariants("near.eu.example.");
    }
    try (Page page = open("endpoint/near.eu.example.")) {
      assertThat(region(page, "Answers now")).containsText("192.0.2.3 (rule 1: 10.0.0.0/8)");

      page.getByLabel("Address or subnet of a client").fill("10.1.2.3");
      press(page, "Explain");

      assertThat(region(page, "Answers now")).containsText("rule 1 (10.0.0.0/8), scope /8");
      assertThat(region(page, "Answers now")).not().containsText("192.0.2.5");
      assertThat(Chromium.violations(page)).isEmpty();
      page.screenshot(
          new Page.ScreenshotOptions().setPath(Path.of("target", "console-variants.png")));
    }
  }

  @Test
  void showsTheNameOfTheProduct() {
    try (Page page = open("drift")) {
      assertThat(page.locator("header")).containsText("Holdfast");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', GetOverview",
    "zones, ListZoneSummaries",
    "endpoint, ListRecordSets",
    "plan, ListPlans",
    "audit, ReadJournal"
  })
  void showsAFailedReadAsAnErrorAndNotAsAnEmptyList(String view, String call) {
    try (Page page = open(view)) {
      page.route("**/" + call, Route::abort);
      page.reload();

      Locator shown = page.locator("main");
      assertThat(shown.getByRole(AriaRole.ALERT)).containsText("does not answer");
      assertThat(shown.locator("p.quiet")).hasCount(0);
    }
  }

  @Test
  void linksOnlyToPlansThatExistAndGivesTheirOwnReasons() {
    String name = "name-20.eu.example.";
    try (HoldfastClient client = cluster.client("grace")) {
      ExampleData data = new ExampleData(client);
      long plan = data.plan("a new load balancer", name, "192.0.2.77");
      data.enact("its turn has come", plan);
      long direct = data.put(name, "192.0.2.78");
      assertThatThrownBy(() -> data.enact("an unknown plan", direct))
          .isInstanceOf(RefusedException.class);

      for (String view : List.of("endpoint/" + name, "audit/grace")) {
        try (Page page = open(view)) {
          assertThat(page.locator("a[href='#/plan/%d']".formatted(plan)).first()).isVisible();
          assertThat(page.locator("main"))
              .containsText(Pattern.compile("(generation|plan) " + direct));
          assertThat(page.locator("a[href='#/plan/%d']".formatted(direct))).hasCount(0);
          assertThat(page.locator("main")).containsText("a new load balancer");
        }
      }
    }
  }

  /// Runs late, because its many plans would hide those of other tests.
  @Test
  @Order(Integer.MAX_VALUE - 1)
  void findsAWaitingPlanBehindManyNewerOnesAndReportsListsThatAreCut() {
    try (HoldfastClient client = cluster.client("ada")) {
      ExampleData data = new ExampleData(client);
      List<Long> waiting =
          new ArrayList<>(List.of(data.plan("long forgotten", "name-21.eu.example.", "192.0.2.1")));
      for (int i = 0; i < 31; i++) {
        data.enact("routine", data.plan("routine", "name-22.eu.example.", "192.0.2." + i));
      }
      try (Page page = open("")) {
        assertThat(concerns(page)).containsText("long forgotten");
        assertThat(region(page, "Recent changes").getByText("routine")).hasCount(10);

        for (int i = 0; i < 30; i++) {
          waiting.add(
              data.plan("no enactor", "name-%d.eu.example.".formatted(100 + i), "192.0.2.2"));
        }
        assertThat(concerns(page)).containsText("holdfast plan list --state sealed");

        page.keyboard().press("4");
        assertThat(page.locator("main")).containsText("holdfast plan list --limit");
      } finally {
        waiting.forEach(plan -> client.plans().abandon(plan, "the test is over"));
      }
    }
  }

  /// Runs last, because other tests look at the pools.
  @Test
  @Order(Integer.MAX_VALUE)
  void reportsThatNotAllBackendsAreShown() {
    try (HoldfastClient client = cluster.client("planner-1")) {
      new ExampleData(client).reportManyBackends(10_001);
      try (Page page = open("pools")) {
        assertThat(page.locator(".cut").first()).containsText("first 10000 backends");
        assertThat(page.locator(".cut").last()).containsText("Only 200 of");
        assertThat(page.locator(".health")).hasCount(200);

        page.getByRole(AriaRole.SEARCHBOX).fill("Backend 7654");
        page.keyboard().press("Enter");
        assertThat(page.locator(".health")).hasCount(1);
        assertThat(page.locator("tbody").last()).containsText("backend 7654");
      }
    }
  }

  @Test
  void showsTheConditionOfANameWithAPool() {
    try (Page page = open("pools");
        HoldfastClient client = cluster.client("planner-1")) {
      new ExampleData(client).reportBackends();
      new ExampleData(client).definePool();
      Locator conditions = region(page, "Conditions");
      assertThat(conditions.locator("[data-label=answered]")).containsText("192.0.2.2 up");
      assertThat(conditions.locator("[data-label='not answered']")).hasText("192.0.2.3 down");
      assertThat(conditions.locator("[data-label=step]")).hasText("first-pool");
      assertThat(region(page, "pool.eu.example. A main")).containsText("status 503");
      assertThat(Chromium.violations(page)).isEmpty();

      try (Page name = open("endpoint/pool.eu.example.")) {
        assertThat(region(name, "Why this answer")).containsText("first-pool");
        new ExampleData(client).put("pool.eu.example.", "192.0.2.77");
        assertThat(region(name, "History")).containsText("192.0.2.77");
        assertThat(region(name, "Edits")).containsText("192.0.2.77");
        press(name, "Roll back");
        assertThat(name.locator("dialog")).containsText("stay out of the answers: 192.0.2.3");
        confirmDespiteWarnings(name, "Roll back");
      }
      new ExampleData(client).reportBackends();

      page.keyboard().press("1");
      assertThat(region(page, "Nodes")).isVisible();
      assertThat(concerns(page)).containsText("1 name answers with fewer backends");
    }
  }

  @Test
  void showsHostileTextAsText() {
    try (Page page = open("endpoint/hostile.eu.example.")) {
      assertThat(region(page, "History")).containsText(ExampleData.HOSTILE);
      assertThat(page.locator("main img")).hasCount(0);
      assertThat(page.title()).startsWith("hostile.eu.example.");
    }
  }

  @Test
  void searchesAuditLogAndFollowsIt() {
    try (Page page = open("audit/enactplan%20stale-generation")) {
      assertThat(page.locator("tbody tr")).hasCount(1);
      page.getByRole(AriaRole.SEARCHBOX).fill("new entry");
      assertThat(page.locator("tbody tr")).hasCount(0);
      try (HoldfastClient client = cluster.client("eve")) {
        client.plans().open("a new entry");
      }
      assertThat(page.locator("tbody tr")).containsText("eve");
    }
  }

  @Test
  void readsGoOnWithoutQuorum() throws InterruptedException {
    List<NodeProcess> others = cluster.nodes().subList(1, 3);
    others.forEach(NodeProcess::kill);
    try (Page page = open("endpoint/web.eu.example.")) {
      assertThat(region(page, "Answers now")).containsText("198.51.100.1");
      assertThat(page.locator("main")).containsText("There is no leader");
      assertThat(region(page, "Answers now")).containsText("no answer");
    } finally {
      others.forEach(NodeProcess::start);
      cluster.awaitReady();
    }
  }
}
