package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.holdfast.browser.Pages.DESKTOP;
import static dev.holdfast.browser.Pages.SCREENSHOTS;
import static dev.holdfast.browser.Pages.concerns;
import static dev.holdfast.browser.Pages.confirm;
import static dev.holdfast.browser.Pages.confirmDespiteWarnings;
import static dev.holdfast.browser.Pages.inspect;
import static dev.holdfast.browser.Pages.press;
import static dev.holdfast.browser.Pages.region;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.Zone;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: during an incident, the pages show what the node explains, journals and previews. Each
/// test has a node of its own, because the overview covers the whole store.
class IncidentPagesIT {

  private static final String WWW = "www.eu.example.";
  private static final String POOL = "pool.eu.example.";
  private static final String RIGHT = "192.0.2.1";
  private static final String WRONG = "192.0.2.66";
  private static final String SHAKY = "192.0.2.3";
  private static final String FAILURE = "status 503";

  @AutoClose private static Chromium chromium;

  private final TestCluster cluster = TestCluster.start();
  private final HoldfastClient client = cluster.client("ada");
  private final ExampleData data = new ExampleData(client);
  private final ScheduledExecutorService reporter = Executors.newSingleThreadScheduledExecutor();
  private String problem = "";
  private Page page;

  @BeforeAll
  static void startBrowser() {
    chromium = new Chromium();
  }

  @BeforeEach
  void createZone() {
    client.zones().create(EmptyZone.named("eu.example."));
  }

  @AfterEach
  void stop() {
    try (cluster;
        client;
        reporter;
        Page _ = page) {
      chromium.assertNoProblems();
    }
  }

  private void open(String view) {
    if (page != null) {
      page.close();
    }
    page =
        chromium.open(
            "http://%s/console#/%s".formatted(cluster.leader().config().self().http(), view),
            ColorScheme.LIGHT,
            DESKTOP);
  }

  private long enact(String reason, String address, String... names) {
    long plan = data.planAll(reason, address, List.of(names));
    data.enact("", plan);
    return plan;
  }

  private long submitFiles(PlannedEndpoint... endpoints) {
    OpenPlanRequest request =
        OpenPlanRequest.newBuilder()
            .setPlanner("planner-1")
            .setSource(PlanSource.PLAN_SOURCE_FILES)
            .build();
    return client.plans().submit(request, _ -> List.of(endpoints)).getGeneration();
  }

  private static PlannedEndpoint deleted(String name) {
    return PlannedEndpoint.newBuilder().setName(name).build();
  }

  private List<String> answer(String name) {
    return client.recordSets().find(name).orElseThrow().getRecordSets(0).getValuesList();
  }

  /// Also repeats the report of the backends, because a report counts for only one minute.
  private void definePool() {
    report();
    data.definePool();
    reporter.scheduleWithFixedDelay(this::report, 10, 10, TimeUnit.SECONDS);
  }

  private synchronized void report() {
    data.reportBackends(problem);
  }

  /// Lets the shaky backend fail or, with an empty text, recover.
  private synchronized void check(String result) {
    problem = result;
    report();
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(TestTimeouts.WAIT)
        .until(() -> answer(POOL).contains(SHAKY) == result.isEmpty());
  }

  private Locator rows(String section) {
    return region(page, section).locator("tbody tr");
  }

  @Test
  void aDeadSiteIsOneCardBeforeAndAfterItsDrain() {
    definePool();
    data.definePool("legacy.eu.example.", SHAKY);
    check(FAILURE);
    open("");
    Locator cards = concerns(page).locator("li");
    assertThat(cards).hasCount(1);
    assertThat(cards).containsText(SHAKY + " is down, and 1 name answers with dead backends");
    assertThat(cards).containsText("1 name answers with fewer backends");

    press(page, "Drain …");
    press(page, "Preview");
    assertThat(page.getByLabel("Obstacles")).containsText("legacy.eu.example.");
    confirm(page, "Drain");

    assertThat(concerns(page)).containsText("Undrain");
    assertThat(cards).hasCount(1);
    inspect(page, "dead-site");
  }

  @Test
  void anAliasACnameAndAWildcardShowTheTroubleOfTheirTarget() {
    definePool();
    data.defineAlias("shop.eu.example.", POOL);
    data.put(WWW, "CNAME", POOL);
    data.put("*.apps.eu.example.", "CNAME", POOL);
    check(FAILURE);

    for (String name : List.of("shop.eu.example.", "one.apps.eu.example.", WWW)) {
      open("endpoint/" + name);
      assertThat(page.locator(".step h3").first()).containsText("trouble at its target");
      Locator target = page.locator(".step").last();
      assertThat(target.locator("h3")).hasText(POOL + " degraded");
      assertThat(target.locator(".trouble")).containsText(new String[] {FAILURE});
      assertThat(page.getByText("Loading")).hasCount(0);
      assertThat(page.getByRole(AriaRole.ALERT)).hasCount(0);
      inspect(page, "explained-" + name);
    }
    page.screenshot(
        new Page.ScreenshotOptions().setPath(SCREENSHOTS.resolve("console-explain.png")));
  }

  @Test
  void theHistoryHasEveryFailOverAndOffersNoneForRollBack() {
    definePool();
    for (int i = 0; i < 30; i++) {
      check(FAILURE);
      check("");
    }
    open("endpoint/" + POOL);

    assertThat(rows("History")).hasCount(50);
    press(page, "Show older entries");
    assertThat(rows("History")).hasCount(61);
    assertThat(region(page, "History").getByText(SHAKY + ": " + FAILURE)).hasCount(30);
    assertThat(rows("Edits")).hasCount(1);
    assertThat(page.getByText("Roll back to this")).hasCount(0);
    check(FAILURE);
    assertThat(rows("History")).hasCount(62);
    assertThat(rows("History").first().locator("time"))
        .hasText(Pattern.compile("\\d\\d:\\d\\d:\\d\\d UTC"));
  }

  @Test
  void findsByNameAndTimeWhatWasAnsweredAndWhoChangedIt() {
    enact("a typo", WRONG, WWW);
    enact("another name", RIGHT, "other.eu.example.");
    Instant then = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
    await().atMost(TestTimeouts.WAIT).until(() -> Instant.now().isAfter(then.plusMillis(100)));
    enact("the correction", RIGHT, WWW);
    String typed = LocalTime.ofInstant(then, ZoneOffset.UTC).toString();

    open("endpoint/" + WWW);
    assertThat(rows("History")).hasCount(2);
    page.getByLabel("At (UTC)").fill(typed);
    press(page, "Explain");
    assertThat(region(page, "Why this answer").locator("strong").first()).containsText(WRONG);
    page.getByLabel("From (UTC)").fill(typed);
    press(page, "Filter");
    assertThat(rows("History")).hasText(new Pattern[] {Pattern.compile("the correction")});
    inspect(page, "past");

    open("audit");
    page.getByLabel("Name").fill("www.eu.example");
    page.getByLabel("Until (UTC)").fill(typed);
    press(page, "Filter");
    page.reload();
    assertThat(page.locator("tbody"))
        .containsText(Pattern.compile("ada.*a typo.*\\+ A 60 " + WRONG));
    assertThat(page.locator("tbody"))
        .not()
        .containsText(Pattern.compile("another name|the correction"));
    inspect(page, "audit");
  }

  @Test
  void theAuditLogShowsAChangeOfTheSoa() {
    Zone zone = client.zones().find("eu.example.").orElseThrow();
    client
        .zones()
        .importPlan(
            ImportZoneRequest.newBuilder()
                .setZone(zone.getName())
                .setSoa(zone.getSoa().toBuilder().setMinimumSeconds(2_592_000))
                .setSerial(2027)
                .addEndpoints(SoaMessages.placeholder(zone.getName()))
                .build());

    open("audit?name=eu.example.");

    assertThat(page.locator("tbody"))
        .containsText(Pattern.compile("ada.*− SOA .*\\+ SOA .* 2027 \\d+ \\d+ \\d+ 2592000"));
    assertThat(page.locator("tbody")).not().containsText("Other names");
  }

  @Test
  void driftShowsOneOverrideForTheRefusedNamesOfAPlan() {
    enact("the first address", RIGHT, WWW, "api.eu.example.");
    long plan = submitFiles(deleted("api.eu.example."), deleted(WWW));

    open("drift");

    assertThat(region(page, "Next steps"))
        .containsText(
            "'holdfast override grant --plan %d --rule never-empty --at api.eu.example.,%s --reason TEXT'"
                .formatted(plan, WWW));
  }

  @Test
  void driftLeavesOutAnOverrideThatAnotherOneIncludes() {
    enact("the first address", RIGHT, WWW, "api.eu.example.", "app.eu.example.");
    var guards = SetGuardsRequest.newBuilder().setZone("eu.example.");
    guards.getSettingsBuilder().setMaxEndpointsChangedPercent(10);
    client.guards().set(guards.build());
    submitFiles(
        ExampleData.endpoint("api.eu.example.", WRONG),
        ExampleData.endpoint("app.eu.example.", WRONG),
        deleted(WWW));

    open("drift");

    assertThat(rows("Names").first()).containsText("max-endpoints-changed");
    assertThat(region(page, "Next steps").locator("li"))
        .hasText(
            Pattern.compile("--rule max-endpoints-changed,never-empty --at eu.example.," + WWW));
  }

  @Test
  void aNameLeadsToThePlanThatChangedItWhoseRollBackHasThePreviewedEffect() {
    enact("the first address", RIGHT, WWW, "api.eu.example.");
    long wrong = enact("a typo", WRONG, WWW, "api.eu.example.");
    enact("the deployment runs again", WRONG, WWW, "api.eu.example.");
    open("endpoint/" + WWW);
    rows("Edits").first().getByRole(AriaRole.LINK).click();
    assertThat(page.locator("h1")).hasText("Plan " + wrong);
    assertThat(rows("What it changed"))
        .containsText("api.eu.example." + WWW + "− A 60 " + RIGHT + "+ A 60 " + WRONG);

    press(page, "Roll back");
    Locator preview = page.locator("dialog .effect");
    assertThat(preview).not().containsText("unfreeze");
    page.getByLabel("Also freeze").check();
    assertThat(preview).containsText("unfreeze");
    String previewed = preview.textContent();
    assertThat(answer(WWW)).containsExactly(WRONG);
    confirm(page, "Roll back");

    assertThat(page.locator(".notice .effect"))
        .hasText(previewed.replace("This changes 2 names at once.", "2 names changed."));
    assertThat(answer(WWW)).containsExactly(RIGHT);
    inspect(page, "plan-rolled-back");
    open("");
    assertThat(concerns(page)).containsText("2 names are frozen against plans");
    assertThat(concerns(page)).containsText("Failover continues");
    assertThat(concerns(page))
        .containsText("rejected values of plan %d at 2 names".formatted(wrong));
    inspect(page, "overview-rolled-back");
    assertThat(concerns(page).locator("li")).hasCount(2);

    open("endpoint/" + WWW);
    assertThat(page.locator(".frozen")).containsText("does not stop failover");
    assertThat(rows("History").first()).containsText("rollback");
    inspect(page, "name-rolled-back");
    press(page, "Give back");
    confirm(page, "Give back");
    open("");
    assertThat(concerns(page))
        .containsText("rejected values of plan %d at 1 name".formatted(wrong));
  }

  @Test
  void everyPageThatReadsTheJournalShowsItsGap() {
    long plan = enact("a typo", WRONG, WWW);
    cluster.restart(file -> file.with("journal.max_size", "off"));
    long unrecorded = enact("the correction", RIGHT, WWW);

    for (String view : List.of("plan/" + unrecorded, "audit?name=" + WWW, "endpoint/" + WWW)) {
      open(view);
      assertThat(page.locator(".gap").first())
          .containsText(Pattern.compile("The audit log .* entries \\d+ to \\d+.* UTC"));
      assertThat(page.locator("main")).not().containsText("has changed no name");
    }
    assertThat(rows("Edits").last())
        .containsText(Pattern.compile("plan %d.*Roll back".formatted(plan)));
    inspect(page, "gap");
  }

  @Test
  void aRollBackThatWouldChangeNothingSaysSoAndCannotBeSent() {
    data.put(WWW, "TXT", "\"kept\"");
    data.put(WWW, RIGHT);
    data.put(WWW, WRONG);
    open("endpoint/" + WWW);
    press(page, "Roll back");
    assertThat(page.locator("dialog .added")).hasText("+ A 60 " + RIGHT);

    page.locator("dialog").getByLabel("Record sets").selectOption("TXT");

    assertThat(page.locator("dialog")).containsText(Pattern.compile("[Nn]othing"));
    assertThat(page.locator("dialog button")).hasText(new String[] {"Cancel"});
  }

  @Test
  void thePreviewOfAFreezeWarnsOfAnApexAndOfAMissingName() {
    data.put(WWW, RIGHT);
    open("endpoint/eu.example.");
    press(page, "Freeze");
    assertThat(page.locator("dialog .problem").first()).containsText("apex");

    open("endpoint/wwww.eu.example.");
    press(page, "Freeze");
    assertThat(page.locator("dialog .problem").first()).containsText("No record exists");
  }

  @Test
  void theOverviewWarnsOfAReplacedPoolUntilItIsBack() {
    definePool();
    check(FAILURE);
    data.put(POOL, WRONG);
    open("");
    assertThat(concerns(page).locator(".warning").first())
        .containsText("1 name has stopped failing over");
    inspect(page, "static");

    concerns(page).getByText(POOL).first().click();
    press(page, "Roll back");
    assertThat(page.locator("dialog")).containsText("+ A 60 " + RIGHT);
    assertThat(page.locator("dialog")).not().containsText("+ A 60 " + SHAKY);
    inspect(page, "pool-restored");
    confirmDespiteWarnings(page, "Roll back");

    open("");
    assertThat(concerns(page)).containsText("1 name answers with fewer backends");
    assertThat(concerns(page)).not().containsText("stopped failing over");
  }
}
