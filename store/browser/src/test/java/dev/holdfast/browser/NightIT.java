package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.holdfast.browser.Pages.DESKTOP;
import static dev.holdfast.browser.Pages.PHONE;
import static dev.holdfast.browser.Pages.SCREENSHOTS;
import static dev.holdfast.browser.Pages.concerns;
import static dev.holdfast.browser.Pages.region;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Goal: an operator gets through the night of an outage with only the console and a keyboard. The
/// cluster has a real planner and enactor, and real backends at two sites.
@Tag("long")
class NightIT {

  private static final String ZONE = "eu.example.";
  private static final String EAST = "127.0.1.10";
  private static final String WEST = "127.0.2.10";
  private static final int ZONES = TestSize.choose(3, 100);
  private static final int NAMES = TestSize.choose(10, 100);

  /// Finds the addresses and names that are spread over two lines.
  private static final String BROKEN_WORDS =
      """
      () => {
        const broken = [];
        const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
        while (texts.nextNode()) {
          for (const word of texts.currentNode.data.matchAll(/\\w+(\\.\\w+){2,}/g)) {
            const range = new Range();
            range.setStart(texts.currentNode, word.index);
            range.setEnd(texts.currentNode, word.index + word[0].length);
            if (range.getClientRects().length > 1) broken.push(word[0]);
          }
        }
        return broken;
      }
      """;

  private final int port = FreePorts.next();
  private Cluster cluster;
  private Path plans;
  private Page page;

  @Test
  void aSiteFailsAndIsDrainedAWrongPlanIsAbortedAndTheSiteReturns() throws Exception {
    ClusterOptions small =
        ClusterOptions.small("night")
            .withNodes("n1", "n2", "n3")
            .withElectionTimeout(TestTimeouts.ELECTION_MIN, TestTimeouts.ELECTION_MAX);
    try (Cluster started = Cluster.start(small);
        Chromium chromium = new Chromium();
        ServerSocket _ = backend(WEST)) {
      cluster = started;
      try (ServerSocket _ = backend(EAST)) {
        setUp(small.jvm());
        page =
            chromium.open(
                "http://%s/console".formatted(cluster.nodes().getFirst().httpAddress()),
                ColorScheme.LIGHT,
                DESKTOP);
        assertThat(page.locator("h1")).containsText("DNS is healthy");
        assertThat(region(page, "Enactors")).containsText("enactor-1");
      }
      drainTheFailedSite();
      abortAWrongPlan();
      try (ServerSocket _ = backend(EAST)) {
        undrainTheSite();
        rollOutTheCorrectionAndRollItBack();
      }
      cluster.nodes().getLast().kill();
      assertThat(concerns(page)).containsText("Node n3 does not answer");
      chromium.assertNoProblems();
    }
  }

  private void drainTheFailedSite() {
    Locator gravest = concerns(page).locator("li").first();
    assertThat(gravest).containsText("1 name answers with dead backends");
    assertThat(gravest).containsText("legacy." + ZONE);
    assertThat(gravest).isInViewport();
    choose("Drain …");
    assertThat(page.getByLabel("Addresses or networks")).hasValue(EAST);
    page.keyboard().press("Control+A");
    enter("127.0.1.0/24");
    confirm(
        "A drained address stays in the answer of legacy." + ZONE,
        "power failure at the east site");
    assertThat(gravest).containsText("127.0.1.0/24 is drained");
    awaitAnswer("www", WEST);
  }

  private void abortAWrongPlan() throws IOException {
    write("192.0.2.99");
    assertThat(concerns(page)).containsText("waits for approval");
    awaitAnswer("app0", "192.0.2.99");
    lookAtEveryPage();
    choose("Abort …");
    confirm("− A 1 192.0.2.99", "a typo in the address");
    awaitAnswer("app0", "192.0.2.1");
    assertThat(concerns(page)).containsText("is aborted");
  }

  private void undrainTheSite() {
    assertThat(concerns(page)).containsText("1 name answers with drained backends");
    awaitAnswer("www", WEST);
    choose("Undrain …");
    confirm("+ A 1 " + EAST, "the power is back");
    awaitAnswer("www", EAST, WEST);
  }

  private void rollOutTheCorrectionAndRollItBack() throws IOException {
    visit("plan", "rollout aborted");
    page.keyboard().press("1");
    write("192.0.2.50");
    // The preview shows the wrong plan until the planner has read the correction.
    await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(3))
        .until(() -> {
          choose("Resume …");
          String preview = page.locator("dialog").innerText();
          page.keyboard().press("Escape");
          assertThat(page.locator("dialog")).hasCount(0);
          return preview.contains("192.0.2.50");
        });
    choose("Resume …");
    confirm("+ A 1 192.0.2.50", "the typo is corrected");
    choose("Approve …");
    confirm("continues in stage 2", "the first names work");
    awaitAnswer("app3", "192.0.2.50");
    assertThat(concerns(page)).containsText("stage 2 of 2, and has changed 4 names");
    choose("Approve …");
    confirm("can no longer be aborted", "all names work");
    assertThat(page.locator("h1")).containsText("DNS is healthy");
    choose("Roll back …");
    confirm("This changes 4 names at once", "the new server is too slow");
    awaitAnswer("app3", "192.0.2.1");
  }

  private void lookAtEveryPage() {
    page.keyboard().press("2");
    awaitQueries(page.locator("tbody tr").first());
    look("zones", "of %d in 1 h".formatted((NAMES + 1) * 4 / 5));
    assertThat(page.locator("tbody")).containsText("always on: never-empty, cname-alone");
    look("endpoint", "app0." + ZONE);
    look(
        "endpoint/www." + ZONE,
        "pools.main: {values: [{value: %s}, {value: %s}]}".formatted(EAST, WEST));
    assertThat(region(page, "Why this answer").locator("tbody tr").first())
        .containsText(Pattern.compile("down.*drained.*left out"));
    look("plan", "waiting for approval");
    look(page.locator("tbody a").first().getAttribute("href").substring(2), "192.0.2.99");
    look("pools", "counts as down");
    look("audit/power", "power failure");
    look("drift", "waiting for a stage");
    look("", "waits for approval");
    awaitQueries(region(page, "Nodes"));
    assertThat(button("Approve …")).isInViewport();
    assertThat(Chromium.violations(page)).isEmpty();
    page.screenshot(
        new Page.ScreenshotOptions().setPath(SCREENSHOTS.resolve("console-overview.png")));
  }

  private void awaitQueries(Locator shown) {
    await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            answer("missing").isEmpty()
                && !answer("www").isEmpty()
                && shown.innerText().matches("(?s).*NOERROR.*NXDOMAIN.*"));
  }

  private void visit(String view, String text) {
    page.evaluate("view => location.hash = '#/' + view", view);
    assertThat(page.locator("main")).containsText(text);
  }

  private void look(String view, String text) {
    visit(view, text);
    for (int width : List.of(PHONE, DESKTOP)) {
      page.setViewportSize(width, 900);
      page.screenshot(
          new Page.ScreenshotOptions()
              .setPath(
                  Path.of("target", "night-%d-%s.png".formatted(width, view.replace('/', '-')))));
      assertThat(page.evaluate(BROKEN_WORDS)).as(view).isEqualTo(List.of());
      assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
          .as(view)
          .isEqualTo(true);
    }
  }

  private Locator button(String name) {
    return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true))
        .first();
  }

  /// Goes to a button with the Tab key, and presses it.
  private void choose(String name) {
    Locator button = button(name);
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofMinutes(2))
        .until(() -> {
          page.keyboard().press("Tab");
          return (Boolean) button.evaluate("it => it === document.activeElement");
        });
    button.press("Enter");
  }

  private void enter(String text) {
    page.keyboard().insertText(text);
    page.keyboard().press("Enter");
  }

  private void confirm(String preview, String reason) {
    assertThat(page.locator("dialog")).containsText(preview);
    assertThat(page.getByLabel("Reason")).isFocused();
    page.locator("dialog")
        .screenshot(
            new Locator.ScreenshotOptions()
                .setPath(
                    Path.of("target", "night-dialog-%s.png".formatted(reason.replace(' ', '-')))));
    enter(reason);
    assertThat(page.locator("dialog")).hasCount(0);
  }

  /// The kernel completes the connections of TCP health checks, so nothing has to accept them.
  private ServerSocket backend(String address) throws IOException {
    return new ServerSocket(port, 4096, InetAddress.ofLiteral(address));
  }

  private void setUp(List<String> jvm) throws IOException {
    plans = cluster.createDirectory("plans");
    try (HoldfastClient client = cluster.client("setup")) {
      client.zones().create(EmptyZone.named(ZONE));
      write("192.0.2.1");
      for (int i = 1; i < ZONES; i++) {
        String zone = "team%d.example.".formatted(i);
        client.zones().create(EmptyZone.named(zone));
        Files.writeString(plans.resolve(zone + "yaml"), pooled(NAMES));
      }
      cluster.startAgent(
          "planner-1", jvm, List.of("planner", plans.toString(), "--name", "planner-1"));
      cluster.startAgent("enactor-1", jvm, List.of("enactor"));
      awaitAnswer("www", EAST, WEST);
      awaitAnswer("legacy", EAST);
      awaitAnswer("app3", "192.0.2.1");
      var guards = SetGuardsRequest.newBuilder().setZone(ZONE);
      guards
          .getSettingsBuilder()
          .setMaxEndpointsChangedPercent(80)
          .getMaxEndpointsChangedWindowBuilder()
          .setSeconds(3600);
      client.guards().set(guards.build());
      var stages = SetRollOutPolicyRequest.newBuilder().setZone(ZONE);
      stages
          .getPolicyBuilder()
          .addAllStagePercents(List.of(1, 100))
          .setGate(GateKind.GATE_KIND_APPROVAL)
          .getWaitBuilder()
          .setSeconds(1);
      client.rollOuts().setPolicy(stages.build());
    }
  }

  /// Gives four names of the staged zone this address.
  private void write(String address) throws IOException {
    String apps =
        IntStream.range(0, 4)
            .mapToObj(i -> "app%d: {type: A, ttl: 1, value: %s}\n".formatted(i, address))
            .collect(Collectors.joining());
    Path draft =
        Files.writeString(
            plans.resolve(".draft"),
            apps + pool("legacy", EAST) + pool("www", EAST, WEST) + pooled(NAMES - 6));
    Files.move(draft, plans.resolve(ZONE + "yaml"), StandardCopyOption.ATOMIC_MOVE);
  }

  private String pooled(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> pool("shop-" + i, EAST, WEST))
        .collect(Collectors.joining());
  }

  private String pool(String name, String... addresses) {
    return "%s: {type: A, ttl: 1, value: %s, dynamic: {pools: {main: {values: %s}}, rules: [{pool: main}]}, octodns: {healthcheck: {protocol: TCP, port: %d}}, holdfast: {interval: 2s, rise: 1}}\n"
        .formatted(
            name, addresses[0], Stream.of(addresses).map("{value: %s}"::formatted).toList(), port);
  }

  private Set<String> answer(String label) throws IOException {
    Message query =
        Message.newQuery(Record.newRecord(Name.fromString(label + "." + ZONE), Type.A, DClass.IN));
    return new SimpleResolver(cluster.nodes().getFirst().dnsAddress())
        .send(query).getSection(Section.ANSWER).stream()
            .map(Record::rdataToString)
            .collect(Collectors.toSet());
  }

  private void awaitAnswer(String label, String... addresses) {
    await().atMost(Duration.ofMinutes(3)).until(() -> answer(label), Set.of(addresses)::equals);
  }
}
