package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.holdfast.browser.ExampleData.HOSTILE;
import static dev.holdfast.browser.Pages.REASON;
import static dev.holdfast.browser.Pages.SCREENSHOTS;
import static dev.holdfast.browser.Pages.confirm;
import static dev.holdfast.browser.Pages.confirmDespiteWarnings;
import static dev.holdfast.browser.Pages.inspectLayouts;
import static dev.holdfast.browser.Pages.press;
import static dev.holdfast.browser.Pages.region;
import static dev.holdfast.browser.Pages.submit;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.RequestOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.NewZone;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.server.TestSource;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.FreezeRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.GrantedOverride;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.SetGuardsRequest;
import dev.holdfast.v1.SignZoneRequest;
import dev.holdfast.v1.Soa;
import dev.holdfast.v1.UnfreezeRequest;
import dev.holdfast.v1.VersionOffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Goal: with access control on, an operator does a day's work on zones and records in the console,
/// and nobody loses input, a routing policy or another person's change by it.
///
/// Ada is an operator of the store, Rita a reader, and Tom an operator of `team.work.example.`. The
/// zone `eu.example.` is only looked at, and the tests change their own names in `work.example.`.
class RecordsIT {

  private static final String SHOWN = "eu.example.";
  private static final String WORK = "work.example.";

  private static final Pattern OVERRIDE =
      Pattern.compile("override|never-empty", Pattern.CASE_INSENSITIVE);

  @TempDir private static Path directory;

  private static ProtectedNode node;
  private static HoldfastClient admin;
  private static ExampleData data;
  private static Chromium chromium;
  private static String ada;
  private static String rita;
  private static String tom;

  private Page page;

  @BeforeAll
  static void start() throws IOException {
    // Nothing listens at the discard port, so the secondary never tells its serial.
    node =
        ProtectedNode.start(
            directory,
            TestNodeFile.single()
                .withSecret()
                .withTransfers()
                .with("dns.notify", WORK + "=127.0.0.1:9"));
    admin = node.admin();
    data = new ExampleData(admin);
    for (String zone : List.of(SHOWN, WORK)) {
      admin
          .zones()
          .create(NewZone.request(zone, List.of("ns1.example.", "ns2.example."), 3600).build());
    }
    fillZones();
    AccessScope.Builder store = AccessScope.newBuilder().setStore(true);
    grant("admin", AccessRole.ACCESS_ROLE_ADMIN, store);
    grant("ada", AccessRole.ACCESS_ROLE_OPERATOR, store);
    grant("rita", AccessRole.ACCESS_ROLE_READER, store);
    grant(
        "tom", AccessRole.ACCESS_ROLE_OPERATOR, AccessScope.newBuilder().setSuffix("team." + WORK));
    admin.access().enable(EnableAccessRequest.getDefaultInstance());
    ada = node.token("ada");
    rita = node.token("rita");
    tom = node.token("tom");
    chromium = new Chromium();
  }

  private static void fillZones() {
    TestSource source = new TestSource(node.cluster().leader(), "dns", "Move the shop");
    for (String name : List.of("shop." + SHOWN, "www." + SHOWN, "filed." + WORK)) {
      String zone = name.substring(name.indexOf('.') + 1);
      VersionOffer.Builder offer = source.version("p1", "ab", TestSource.files(zone, 2));
      offer.getCheckoutBuilder().setBranch("main");
      data.enact("", source.plan(offer, name, "192.0.2.80"));
    }
    data.put("shop." + SHOWN, "198.51.100.80");
    data.put(SHOWN, "MX", "10 mail.eu.example.");
    data.put(SHOWN, "TXT", "\"v=spf1 mx -all\"");
    data.put(SHOWN, "CAA", "0 issue \"letsencrypt.org\"");
    data.put("_sip._tcp." + SHOWN, "SRV", "10 5 5060 sip.eu.example.");
    data.put("mail." + SHOWN, "AAAA", "2001:db8::25");
    data.putVariants("intranet." + SHOWN);
    data.reportBackends();
    data.definePool();
  }

  private static void grant(String principal, AccessRole role, AccessScope.Builder scope) {
    admin
        .access()
        .grant(
            GrantRoleRequest.newBuilder()
                .setPrincipal(principal)
                .setRole(role)
                .setScope(scope)
                .build());
  }

  @AfterAll
  static void stop() {
    chromium.close();
    admin.close();
    node.close();
  }

  @AfterEach
  void pageHasNoErrors() {
    page.close();
    chromium.assertNoProblems();
  }

  private void open(String token, String view) {
    page = chromium.openWithToken(node.console() + "#/" + view, token);
  }

  /// Opens the zone of the tests at the names that contain `part`.
  private void openWork(String part) {
    open(ada, "zone/%s?name=%s".formatted(WORK, part));
  }

  private Locator dialog() {
    return page.locator("dialog");
  }

  private Locator field(String label) {
    return dialog().getByLabel(label, new Locator.GetByLabelOptions().setExact(true));
  }

  private Locator rows() {
    return region(page, "Records").locator("tbody tr");
  }

  private Locator row(String text) {
    return rows().filter(new Locator.FilterOptions().setHasText(text));
  }

  private Locator button(String name) {
    return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
  }

  private Locator notice() {
    return page.locator(".notice");
  }

  /// Fills in the form that adds a value with one field, and opens its preview.
  private void add(String name, String type, String label, String value) {
    press(page, "Add a record");
    field("Name").fill(name);
    field("Type").selectOption(type);
    field(label).fill(value);
    press(page, "Preview");
  }

  /// Waits until `focused` has the focus, types `text`, and presses `key`.
  private void type(Locator focused, String text, String key) {
    assertThat(focused).isFocused();
    page.keyboard().insertText(text);
    page.keyboard().press(key);
  }

  private void confirmByKeyboard(String reason) {
    type(field("Reason"), reason, "Enter");
    assertThat(dialog()).hasCount(0);
    assertThat(page.locator(".notice")).isFocused();
  }

  private void acceptWarningByKeyboard() {
    assertThat(dialog().getByLabel("I have read")).isFocused();
    page.keyboard().press("Space");
    page.keyboard().press("Tab");
  }

  /// Presses the Tab key until `target` has the focus, and then Enter.
  private void tabTo(Locator target) {
    for (int i = 0;
        i < 40 && !(Boolean) target.evaluate("it => it === document.activeElement");
        i++) {
      page.keyboard().press("Tab");
    }
    assertThat(target).isFocused();
    page.keyboard().press("Enter");
  }

  private static LiveEndpoint live(String name) {
    return admin
        .recordSets()
        .read(GetRecordSetsRequest.newBuilder().addNames(name).build())
        .getEndpoints(0);
  }

  private static List<String> records(String name) {
    return live(name).getRecordSetsList().stream()
        .flatMap(set ->
            set.getValuesList().stream()
                .map(value -> set.getType() + " " + set.getTtlSeconds() + " " + value))
        .toList();
  }

  @Test
  void createsAZoneAndAddsEditsAndDeletesRecordsByKeyboard() {
    open(ada, "zones");
    assertThat(button("Create a zone")).isVisible();
    page.keyboard().press("a");
    type(field("Name of the zone"), " Keys.Example", "Tab");
    type(field("Name servers"), "ns1", "Enter");
    assertThat(field("Name servers")).hasAccessibleDescription(Pattern.compile("not a fully qual"));
    inspectLayouts(page, "create-zone");
    page.keyboard().press("End");
    type(field("Name servers"), ".example, ns2.example.", "Enter");
    assertThat(dialog()).containsText("NS 3600 ns1.example.");
    confirmByKeyboard("a new team");
    inspectLayouts(page, "zones");
    tabTo(page.locator(".notice a"));

    assertThat(rows()).hasCount(1);
    page.keyboard().press("a");
    type(field("Name"), "@", "Tab");
    page.keyboard().press("M");
    page.keyboard().press("Tab");
    type(field("TTL"), "1h", "Tab");
    type(field("Preference"), "10", "Tab");
    type(field("Mail server"), "Mail.keys.example", "Enter");
    assertThat(dialog().locator(".added")).hasText("+ MX 3600 10 Mail.keys.example.");
    assertThat(field("Warnings")).containsText("mail.keys.example.");
    acceptWarningByKeyboard();
    confirmByKeyboard("mail");
    assertThat(records("keys.example.")).contains("MX 3600 10 Mail.keys.example.");

    data.put("mail.keys.example.", "192.0.2.25");
    tabTo(button("Edit keys.example. MX"));
    assertThat(field("Preference")).isFocused();
    page.keyboard().press("Control+a");
    type(field("Preference"), "20", "Enter");
    confirmByKeyboard("a backup only");
    assertThat(row("MX")).containsText("20 Mail.keys.example.");

    tabTo(button("Delete keys.example. MX"));
    acceptWarningByKeyboard();
    confirmByKeyboard("no mail");
    assertThat(row("MX")).hasCount(0);
    assertThat(live("keys.example.").getAuthor()).isEqualTo("ada");
    assertThat(live("keys.example.").getReason()).isEqualTo("no mail");
  }

  @Test
  void showsEachProblemAtItsFieldAndKeepsTheInputWhileThePageUpdates() {
    openWork("_xmpp");
    assertThat(region(page, "Records")).containsText("No record set matches");
    press(page, "Add a record");
    field("Name").fill("_xmpp.elsewhere.");
    field("Type").selectOption("SRV");
    field("TTL").fill("soon");
    field("Priority").fill("10");
    field("Weight").fill("5");
    field("Port").fill("70000");
    field("Target").fill("chat");
    press(page, "Preview");

    assertThat(field("Name")).hasAccessibleDescription(Pattern.compile("outside the zone"));
    assertThat(field("Name")).isFocused();
    assertThat(field("TTL")).hasAccessibleDescription(Pattern.compile("'soon' is not a duration"));
    assertThat(field("Port")).hasAccessibleDescription(Pattern.compile("not a number in 0..65535"));
    assertThat(field("Target")).hasAccessibleDescription(Pattern.compile("not a fully qualified"));
    assertThat(dialog().locator("[aria-invalid]")).hasCount(4);
    inspectLayouts(page, "record-problems");

    field("Name").fill("_xmpp");
    field("TTL").fill("60");
    field("Target").fill("chat.example");
    field("Port").fill("52");
    page.waitForResponse("**/Status", () -> {});
    type(field("Port"), "69", "Enter");
    assertThat(dialog().locator(".added")).hasText("+ SRV 60 10 5 5269 chat.example.");
    confirm(page, "Add");
    assertThat(rows()).hasCount(1);
    assertThat(notice()).containsText("1 name changed.");

    press(page, "Undo");
    assertThat(rows()).hasCount(0);
    assertThat(records("_xmpp." + WORK)).isEmpty();
    assertThat(live("_xmpp." + WORK).getReason()).isEqualTo("undo: " + REASON);
    assertThat(overridesAt("_xmpp." + WORK)).isEmpty();
  }

  @Test
  void showsBothVersionsAfterALostRaceAndKeepsTheInput() {
    String name = "race." + WORK;
    data.put(name, "192.0.2.1");
    openWork("race");
    press(page, "Edit " + name);
    field("IPv4 address").fill("192.0.2.2");
    press(page, "Preview");
    assertThat(dialog().locator(".added")).containsText("192.0.2.2");
    data.put(name, "192.0.2.3");
    submit(page, "Save");

    assertThat(dialog().getByLabel("You started from")).containsText("A 60 192.0.2.1");
    assertThat(dialog().getByLabel("Live now")).containsText("A 60 192.0.2.3");
    assertThat(dialog().getByLabel("Your version")).containsText("A 60 192.0.2.2");
    assertThat(dialog()).containsText("admin changed it");
    assertThat(field("IPv4 address")).hasValue("192.0.2.2");
    assertThat(records(name)).containsExactly("A 60 192.0.2.3");
    inspectLayouts(page, "record-race");

    // This time the other change comes before the preview.
    data.put(name, "192.0.2.4");
    press(page, "Preview");
    assertThat(dialog().getByLabel("Live now")).containsText("A 60 192.0.2.4");
    press(page, "Preview");
    assertThat(field("Reason")).hasValue(REASON);
    confirm(page, "Save");
    assertThat(records(name)).containsExactly("A 60 192.0.2.2");

    press(page, "Roll back");
    confirm(page, "Roll back");
    assertThat(records(name)).containsExactly("A 60 192.0.2.4");
  }

  @Test
  void neitherAnAdditionNorAChangeOfTypeNorADeletionOverwritesWhatItHasNotShown() {
    String name = "taken." + WORK;
    data.put(name, "192.0.2.1");
    openWork("taken");
    data.put("taken-alias." + WORK, "CNAME", "one.example.");
    add("taken-alias", "CNAME", "Target", "two.example.");
    assertThat(dialog()).containsText("already has a record set of type CNAME");
    press(page, "Cancel");

    press(page, "Edit " + name);
    field("Type").selectOption("CNAME");
    field("Target").fill("www.eu.example.");
    press(page, "Preview");
    assertThat(dialog().locator(".removed")).containsText("192.0.2.1");
    data.put(name, "192.0.2.3");
    submit(page, "Save");
    assertThat(dialog().getByLabel("Live now")).containsText("192.0.2.3");
    press(page, "Preview");
    confirm(page, "Save");
    assertThat(records(name)).containsExactly("CNAME 60 www.eu.example.");

    data.put("taken-too." + WORK, "TXT", "one");
    press(page, "Search");
    press(page, "Delete taken-too");
    assertThat(dialog().locator(".removed")).containsText("one");
    data.put("taken-too." + WORK, "TXT", "two");
    submit(page, "Delete");
    assertThat(dialog().getByLabel("Live now")).containsText("two");
    assertThat(records("taken-too." + WORK)).containsExactly("TXT 60 \"two\"");
  }

  private static List<GrantedOverride> overridesAt(String name) {
    return admin.overrides().list().filter(it -> it.getEndpointsList().contains(name)).toList();
  }

  @Test
  void leavesNoOverrideIfTheChangeIsRefusedAfterAll() {
    String name = "overtaken." + WORK;
    data.put(name, "192.0.2.1");
    openWork("overtaken");
    press(page, "Delete " + name);
    assertThat(dialog().locator(".removed")).hasText("− A 60 192.0.2.1");
    page.route(
        "**/DeleteRecordSets",
        route -> {
          assertThat(overridesAt(name)).hasSize(1);
          data.put(name, "192.0.2.2");
          route.resume();
        });

    page.waitForResponse("**/RevokeOverride", () -> submit(page, "Delete"));

    assertThat(overridesAt(name)).isEmpty();
    assertThat(records(name)).containsExactly("A 60 192.0.2.2");
  }

  @Test
  void aLostRequestLeavesNoOverrideAndCanBeSentAgain() {
    String name = "lost." + WORK;
    data.put(name, "192.0.2.1");
    openWork("lost");
    press(page, "Delete " + name);
    page.route("**/DeleteRecordSets", Route::abort, new Page.RouteOptions().setTimes(1));

    submit(page, "Delete");
    assertThat(dialog()).containsText("The change may have been made");
    assertThat(overridesAt(name)).isEmpty();

    confirm(page, "Delete");
    assertThat(records(name)).isEmpty();
    assertThat(overridesAt(name)).isEmpty();
  }

  @Test
  void grantsNoOverrideIfTheGuardNoLongerRefuses() {
    String name = "relaxed." + WORK;
    data.put(name, "192.0.2.1");
    SetGuardsRequest.Builder guards = SetGuardsRequest.newBuilder().setZone(WORK).setEndpoint(name);
    guards.getHeaderBuilder().setReason("a test needs it");
    guards.getSettingsBuilder().getTtlRangeBuilder().setMaxSeconds(100);
    admin.guards().set(guards.build());
    openWork("relaxed");
    press(page, "Edit " + name);
    field("TTL").fill("200");
    press(page, "Preview");
    assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("ttl-range");
    inspectLayouts(page, "record-guard");
    guards.getSettingsBuilder().getTtlRangeBuilder().setMaxSeconds(300);
    admin.guards().set(guards.build());

    confirm(page, "Override and save");

    assertThat(records(name)).containsExactly("A 200 192.0.2.1");
    assertThat(overridesAt(name)).isEmpty();
  }

  @Test
  void takesTheIdOfAnOverrideThatSomebodyElseHasGranted() {
    String name = "granted." + WORK;
    SetGuardsRequest.Builder guards = SetGuardsRequest.newBuilder().setZone(WORK).setEndpoint(name);
    guards.getSettingsBuilder().getTtlRangeBuilder().setMaxSeconds(100);
    admin.guards().set(guards.build());
    openWork("granted");
    add("granted", "A", "IPv4 address", "192.0.2.1");
    assertThat(dialog().locator(".risky")).hasText("Override and add");

    field("Override ids").fill(Long.toString(data.grantOverride("ttl-range", name)));
    assertThat(dialog().locator(".go")).hasText("Add");
    confirm(page, "Add");

    assertThat(records(name)).containsExactly("A 300 192.0.2.1");
  }

  @Test
  void deletesAnUnusedHostInOneStepAndRollsThatBack() throws Exception {
    String name = "unused." + WORK;
    data.put(name, "192.0.2.1");
    SimpleResolver resolver =
        new SimpleResolver(
            new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                node.cluster().leader().config().self().dns().port()));
    resolver.setTCP(true);
    resolver.setTimeout(TestTimeouts.WAIT);
    for (int i = 0; i < 3; i++) {
      resolver.send(Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN)));
    }
    openWork("unused");
    press(page, "Delete " + name);
    assertThat(dialog()).containsText("No record in the store points to it");
    assertThat(dialog()).containsText("It got 3 queries in the last");
    assertThat(dialog().locator(".removed")).hasText("− A 60 192.0.2.1");
    assertThat(dialog()).not().containsText(OVERRIDE);
    assertThat(overridesAt(name)).isEmpty();
    inspectLayouts(page, "delete-unused");

    confirmByKeyboard("the host is gone");
    assertThat(rows()).hasCount(0);
    assertThat(notice()).not().containsText(OVERRIDE);
    assertThat(overridesAt(name)).isEmpty();

    press(page, "Roll back");
    confirm(page, "Roll back");
    assertThat(rows()).containsText("192.0.2.1");
  }

  @Test
  void thePageOfANameEditsItAndShowsWhatPointsToItBeforeItsDeletion() {
    String name = "smtp." + WORK;
    data.put(name, "192.0.2.25");
    data.put("post." + WORK, "MX", "10 " + name);
    data.put("webmail." + WORK, "CNAME", name);
    open(ada, "endpoint/" + name);
    press(page, "Edit " + name);
    field("TTL").fill("1h");
    press(page, "Preview");
    confirm(page, "Save");
    assertThat(rows()).containsText("3600");
    inspectLayouts(page, "name");

    // A slow node is one whose responses wait here.
    List<Route> held = new CopyOnWriteArrayList<>();
    page.route("**/{PreviewAction,ReadTraffic}", held::add);
    press(page, "Delete the name");
    assertThat(dialog()).containsText("The node is searching");
    page.waitForCondition(() -> !held.isEmpty());
    page.route("**/PreviewAction", Route::resume);
    held.removeFirst().resume();
    assertThat(dialog()).containsText("Searching for its recent queries");
    page.waitForCondition(() -> !held.isEmpty());
    held.removeFirst().resume();

    assertThat(field("What depends on it")).containsText("It got no queries");
    assertThat(field("What depends on it").locator("li"))
        .hasText(new String[] {"post.work.example. MX", "webmail.work.example. CNAME"});
    assertThat(field("Warnings")).containsText("post.work.example.");
    assertThat(dialog()).not().containsText(OVERRIDE);
    inspectLayouts(page, "delete-needed");
    dialog()
        .screenshot(
            new Locator.ScreenshotOptions().setPath(SCREENSHOTS.resolve("console-delete.png")));
    confirmDespiteWarnings(page, "Delete");
    assertThat(records(name)).isEmpty();
  }

  @Test
  void aDeletionThatARoleDoesNotCoverIsRefusedInPlainWords() {
    String name = "api.lab." + WORK;
    data.put(name, "192.0.2.1");
    data.put("portal." + WORK, "CNAME", name);
    grant("lea", AccessRole.ACCESS_ROLE_READER, AccessScope.newBuilder().setStore(true));
    grant(
        "lea", AccessRole.ACCESS_ROLE_OPERATOR, AccessScope.newBuilder().setSuffix("lab." + WORK));
    open(node.token("lea"), "endpoint/" + name);

    press(page, "Delete the name");

    assertThat(dialog().getByRole(AriaRole.ALERT))
        .containsText("portal.work.example. and you lack the role operator");
    assertThat(dialog()).not().containsText(OVERRIDE);
    assertThat(dialog().getByRole(AriaRole.BUTTON)).hasText(new String[] {"Cancel"});
  }

  @Test
  void aDeletionThatWouldEmptyTooManyAliasesSaysWhatToDo() {
    String zone = "aliased.example.";
    admin.zones().create(NewZone.request(zone, List.of("ns1.example."), 3600).build());
    data.put("hub." + zone, "192.0.2.1");
    PutRecordSetsRequest.Builder aliases = PutRecordSetsRequest.newBuilder();
    IntStream.range(0, 1000)
        .forEach(i ->
            aliases
                .addRecordSetsBuilder()
                .setName("a" + i + "." + zone)
                .setType("CNAME")
                .setTtlSeconds(60)
                .addValues("hub." + zone));
    admin.recordSets().put(aliases.build());
    open(ada, "endpoint/hub." + zone);

    press(page, "Delete the name");

    assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("more than 1000 names");
    assertThat(field("Reason")).hasCount(0);
  }

  @Test
  void writesDespiteAWarningOnlyAfterItsConfirmation() {
    String name = "pasted." + WORK;
    data.put(name, "192.0.2.1");
    openWork("pasted");
    for (String pasted :
        List.of(" v=spf1 mx -all", "“v=spf1 mx -all”", "v=DKIM1; p=QUJD\" \"REVG", "CORP\\tom")) {
      add("pasted", "TXT", "Text", pasted);
      assertThat(field("Warnings")).containsText(name);
      press(page, "Cancel");
    }
    add("pasted", "TXT", "Text", " v=spf1 mx -all");
    inspectLayouts(page, "record-warning");
    submit(page, "Add anyway");
    assertThat(dialog().locator("[name=confirmed]:invalid")).isFocused();
    assertThat(records(name)).hasSize(1);
    confirmDespiteWarnings(page, "Add");
    assertThat(records(name)).contains("TXT 300 \" v=spf1 mx -all\"");

    press(page, "Edit " + name + " TXT");
    field("Text").fill("v=spf1 mx -all");
    press(page, "Preview");
    confirm(page, "Save");
    press(page, "Roll back");
    confirmDespiteWarnings(page, "Roll back");
    assertThat(records(name)).contains("TXT 300 \" v=spf1 mx -all\"");

    data.put("pasted-link." + WORK, "CNAME", name);
    page.navigate(
        node.console()
            + "#/plan/"
            + admin
                .plans()
                .submit(
                    "a typo",
                    () ->
                        List.of(
                            PlannedEndpoint.newBuilder()
                                .setName("pasted-link." + WORK)
                                .addRecordSets(
                                    RecordSet.newBuilder()
                                        .setType("CNAME")
                                        .setTtlSeconds(60)
                                        .addValues("192.0.2.1."))
                                .build()))
                .getGeneration());
    press(page, "Enact");
    confirmDespiteWarnings(page, "Enact");
    assertThat(records("pasted-link." + WORK)).containsExactly("CNAME 60 192.0.2.1.");
  }

  private static void putTexts(String name, String... values) {
    admin
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(
                    RecordSet.newBuilder()
                        .setName(name)
                        .setType("TXT")
                        .setTtlSeconds(60)
                        .addAllValues(List.of(values)))
                .build());
  }

  @Test
  void addsAndRemovesOneValueAndKeepsThoseOfOtherWriters() {
    String name = "verify." + WORK;
    String spf = "\"v=spf1 mx -all\"";
    putTexts(name, spf);
    openWork("verify");
    add("verify", "TXT", "Text", "site=1");
    assertThat(dialog().locator(".added, .removed")).hasText(new String[] {"+ TXT 60 \"site=1\""});
    inspectLayouts(page, "value-add");
    putTexts(name, spf, "other=2");
    confirm(page, "Add");
    assertThat(records(name))
        .containsExactlyInAnyOrder("TXT 60 " + spf, "TXT 60 \"site=1\"", "TXT 60 \"other=2\"");

    add("verify", "TXT", "Text", "site=1");
    assertThat(dialog()).containsText("already has this value");
    press(page, "Cancel");

    press(page, "Remove \"site=1\"");
    assertThat(dialog().locator(".added, .removed")).hasText(new String[] {"− TXT 60 \"site=1\""});
    putTexts(name, spf, "site=1", "other=3");
    confirm(page, "Remove");
    assertThat(records(name)).containsExactlyInAnyOrder("TXT 60 " + spf, "TXT 60 \"other=3\"");
  }

  @Test
  void aRepeatedAdditionAsksAgainIfItHasANewWarning() {
    String name = "policies." + WORK;
    openWork("policies");
    add("policies", "TXT", "Text", "v=spf1 mx -all");
    assertThat(dialog().locator(".added")).hasCount(1);
    putTexts(name, "\"v=spf1 -all\"");

    submit(page, "Add");

    assertThat(field("Warnings")).containsText("SPF");
    assertThat(records(name)).hasSize(1);
  }

  @Test
  void neitherAnUndoNorARollbackSilentlyUndoesALaterEdit() {
    String name = "later." + WORK;
    openWork("later");
    add("later", "A", "IPv4 address", "192.0.2.1");
    confirm(page, "Add");
    data.put(name, "192.0.2.2");
    press(page, "Undo");
    assertThat(dialog().getByLabel("Live now")).containsText("192.0.2.2");
    press(page, "Cancel");

    press(page, "Edit " + name);
    field("IPv4 address").fill("192.0.2.3");
    press(page, "Preview");
    confirm(page, "Save");
    data.put(name, "192.0.2.4");
    press(page, "Roll back");
    assertThat(dialog().getByLabel("You saved")).containsText("192.0.2.3");
    assertThat(dialog().getByLabel("Live now")).containsText("192.0.2.4");
    assertThat(field("Warnings")).containsText("later edit of %s by admin".formatted(name));
    inspectLayouts(page, "rollback-conflict");

    // This edit comes while the dialog is open.
    data.put(name, "192.0.2.5");
    dialog().getByLabel("I have read").check();
    submit(page, "Roll back anyway");
    assertThat(dialog().getByLabel("Live now")).containsText("192.0.2.5");
    assertThat(dialog().getByLabel("I have read")).not().isChecked();
    assertThat(records(name)).containsExactly("A 60 192.0.2.5");
    confirmDespiteWarnings(page, "Roll back");
    assertThat(records(name)).containsExactly("A 60 192.0.2.2");
  }

  @Test
  void changesSeveralRowsInOneTransaction() {
    List<String> names =
        Stream.of("a", "b", "c", "d").map(it -> "rack-" + it + "." + WORK).toList();
    names.forEach(name -> data.put(name, "192.0.2.1"));
    openWork("rack");
    press(page, "Select all");
    page.getByLabel("Select rack-d").uncheck();
    inspectLayouts(page, "selection");
    press(page, "Edit selected");
    field("TTL of all").fill("1h");
    Locator second = field(names.get(1) + " A").getByLabel("IPv4 address");
    second.fill("192.0.2");
    field(names.get(2) + " A").getByLabel("Delete").check();
    press(page, "Preview");
    assertThat(second).hasAccessibleDescription(Pattern.compile("not an IPv4 address"));
    inspectLayouts(page, "bulk-form");
    second.fill("192.0.2.2");
    press(page, "Preview");
    assertThat(dialog()).containsText("This changes 3 names at once");
    inspectLayouts(page, "bulk-preview");

    data.put(names.get(0), "192.0.2.9");
    submit(page, "Save");
    assertThat(dialog().getByLabel("Live now")).containsText("192.0.2.9");
    assertThat(records(names.get(1))).containsExactly("A 60 192.0.2.1");
    press(page, "Preview");
    confirm(page, "Save");
    assertThat(names.stream().map(RecordsIT::records))
        .containsExactly(
            List.of("A 3600 192.0.2.1"),
            List.of("A 3600 192.0.2.2"),
            List.of(),
            List.of("A 60 192.0.2.1"));
    assertThat(names.stream().limit(3).map(name -> live(name).getRevision()).distinct()).hasSize(1);

    data.put(names.get(0), "192.0.2.10");
    press(page, "Roll back");
    assertThat(dialog()).containsText("This rollback leaves the name as it is");
    confirm(page, "Roll back");
    assertThat(rows().locator("[data-label=value]"))
        .hasText(new String[] {"192.0.2.10", "192.0.2.1", "192.0.2.1", "192.0.2.1"});

    press(page, "Select all");
    press(page, "Delete selected");
    confirm(page, "Delete");
    assertThat(notice()).containsText("4 names changed.");
    assertThat(rows()).hasCount(0);
  }

  private static Soa soa(String zone) {
    return admin.zones().find(zone).orElseThrow().getSoa();
  }

  @Test
  void editsTheSoaAndKeepsAFieldThatAColleagueHasChanged() {
    String zone = "soa.example.";
    admin.zones().create(NewZone.request(zone, List.of("ns1.example."), 3600).build());
    open(ada, "zone/" + zone);
    press(page, "Edit the SOA");
    field("Mailbox").fill("dns.team@bücher.example");
    field("Negative TTL").fill("soon");
    press(page, "Preview");
    assertThat(field("Negative TTL")).hasAccessibleDescription(Pattern.compile("not a duration"));
    inspectLayouts(page, "soa-form");
    field("Negative TTL").fill("1h");
    press(page, "Preview");
    assertThat(dialog().locator(".added")).containsText("negative TTL 3600");
    inspectLayouts(page, "soa-preview");

    admin
        .zones()
        .importPlan(
            ImportZoneRequest.newBuilder()
                .setZone(zone)
                .setSoa(soa(zone).toBuilder().setRetrySeconds(777))
                .addEndpoints(SoaMessages.placeholder(zone))
                .build());
    Soa colleagues = soa(zone);
    submit(page, "Save");
    assertThat(field("Retry")).hasValue("777");
    assertThat(soa(zone)).isEqualTo(colleagues);
    press(page, "Preview");
    confirm(page, "Save");
    assertThat(soa(zone))
        .isEqualTo(
            colleagues.toBuilder()
                .setMinimumSeconds(3600)
                .setResponsibleMailbox("dns\\.team.xn--bcher-kva.example.")
                .build());

    press(page, "Roll back");
    confirm(page, "Save");
    assertThat(soa(zone)).isEqualTo(colleagues);
  }

  @Test
  void deletesAZoneOnlyAfterItsNameIsTyped() {
    String zone = "closed.example.";
    admin.zones().create(NewZone.request(zone, List.of("ns1.example."), 3600).build());
    data.put("www." + zone, "192.0.2.1");
    data.put("token." + zone, "TXT", "1");
    admin
        .freezes()
        .freeze(
            FreezeRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason("an audit"))
                .setZone(zone)
                .build());
    open(ada, "zone/" + zone);
    press(page, "Delete the zone");
    assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("an audit");
    assertThat(field("Reason")).hasCount(0);
    press(page, "Cancel");
    admin.freezes().unfreeze(UnfreezeRequest.newBuilder().setZone(zone).build());
    admin.signing().sign(SignZoneRequest.newBuilder().setZone(zone).build());

    press(page, "Delete the zone");
    assertThat(dialog()).containsText("its 3 names");
    assertThat(dialog()).containsText("You may override signed-zone at");
    assertThat(field("Names of the zone")).containsText("www.closed.example.A 60 192.0.2.1");
    Locator typed = dialog().getByLabel("type the zone's name");
    typed.fill("work.example");
    submit(page, "Override and delete");
    assertThat(typed).hasAccessibleDescription(Pattern.compile("Nothing was deleted"));
    assertThat(admin.zones().find(zone)).isPresent();
    inspectLayouts(page, "zone-delete");

    typed.fill("Closed.example");
    confirm(page, "Override and delete");
    assertThat(admin.zones().find(zone)).isEmpty();
    assertThat(overridesAt(zone)).isEmpty();
    assertThat(notice()).containsText("The zone and its 3 names were deleted");
    assertThat(page.getByRole(AriaRole.ALERT)).hasCount(0);
  }

  @Test
  void anImportTakesItsZoneFromTheFilesNameAndAsksAboutItsWarnings() {
    String file = "@ 60 SOA ns1.example. hostmaster 1 3600 600 604800 60\n@ 60 NS ns1.example.\n";
    open(ada, "zones");
    press(page, "Import a zone file");
    field("Load a file")
        .setInputFiles(
            new FilePayload(
                "db.named.example",
                "text/plain",
                (file + "@ 60 MX 10 192.0.2.25.\n").getBytes(StandardCharsets.UTF_8)));
    assertThat(field("Text of the zone file")).not().isEmpty();
    press(page, "Preview");
    assertThat(dialog().locator("h2")).hasText("Import named.example.");
    assertThat(field("Warnings")).containsText("192.0.2.25");
    confirmDespiteWarnings(page, "Import");

    notice().getByRole(AriaRole.LINK).click();
    press(page, "Import");
    field("Text of the zone file")
        .fill(file + "@ 60 MX 10 192.0.2.25.\na 60 A 192.0.2.1\nb 60 A 192.0.2.1\n");
    press(page, "Preview");
    confirm(page, "Import");
    page.navigate(node.console() + "#/plan/" + live("a.named.example.").getGeneration());
    press(page, "Roll back");
    assertThat(dialog().getByRole(AriaRole.ALERT).locator("p, li"))
        .hasText(new Pattern[] {Pattern.compile("only created names")});
  }

  @Test
  void takesUnicodeNamesAndShowsThemBesideTheirALabels() {
    String zone = "xn--bcher-kva.example.";
    open(ada, "zones");
    press(page, "Create a zone");
    field("Name of the zone").fill("Bücher.example");
    field("Name servers").fill("ns.straße.example");
    field("TTL (optional)").fill("1h");
    press(page, "Preview");
    assertThat(dialog()).containsText("NS 3600 ns.xn--strae-oqa.example. ns.straße.example.");
    confirm(page, "Create");
    page.getByLabel("Part of the name").fill("üch");
    assertThat(page.locator("[data-label=zone]")).hasText(new String[] {zone + " bücher.example."});

    page.navigate(node.console() + "#/zone/bücher.example");
    assertThat(page.locator("h1")).hasText(zone + " bücher.example.");
    add("Café", "CNAME", "Target", "münchen.example");
    confirm(page, "Add");
    assertThat(records("xn--caf-dma." + zone)).containsExactly("CNAME 300 xn--mnchen-3ya.example.");
    add("text", "TXT", "Text", "grüß xn--bcher-kva");
    confirm(page, "Add");
    assertThat(records("text." + zone))
        .containsExactly("TXT 300 \"gr\\195\\188\\195\\159 xn--bcher-kva\"");

    // This is "paypal" with a Cyrillic letter.
    data.put("xn--pypal-4ve." + zone, "192.0.2.1");
    press(page, "Search");
    assertThat(row("xn--pypal-4ve")).hasCount(1);
    assertThat(rows().locator("bdi"))
        .hasText(
            new String[] {
              "bücher.example.",
              "ns.straße.example.",
              "text.bücher.example.",
              "café.bücher.example.",
              "münchen.example."
            });
    inspectLayouts(page, "unicode");
    page.getByLabel("Part of the name").fill("AFÉ");
    assertThat(rows()).hasText(new Pattern[] {Pattern.compile("café")});

    page.navigate(node.console() + "#/endpoint/café.bücher.example");
    assertThat(rows()).containsText("münchen.example.");
    page.navigate(node.console() + "#/audit");
    page.locator("input[name=name]").fill("café.bücher.example");
    press(page, "Filter");
    assertThat(page.locator("tbody tr")).hasText(new Pattern[] {Pattern.compile("xn--caf-dma")});
  }

  @Test
  void saysWhereThePlanFileIsAndGivesAManualChangeBack() {
    openWork("filed");
    assertThat(rows()).containsText("plan files");
    press(page, "Edit filed");
    assertThat(dialog()).containsText("work.example.yaml");
    assertThat(dialog()).containsText("(source dns), at commit bbbbbbbb on main");
    assertThat(dialog()).containsText("This is a manual change");
    field("IPv4 address").fill("192.0.2.81");
    press(page, "Preview");
    confirm(page, "Save");
    assertThat(rows()).containsText("manual change");

    press(page, "Give back");
    confirm(page, "Give back");
    assertThat(rows()).not().containsText("manual change");
  }

  @Test
  void anEditKeepsPoolsAndVariantsUnlessItIsToldOtherwise() {
    String pool = "policy-pool." + WORK;
    String near = "policy-near." + WORK;
    data.reportBackends();
    data.definePool(pool, "192.0.2.1", "192.0.2.2");
    data.putVariants(near);
    openWork("policy");

    add("policy-pool", "A", "IPv4 address", "192.0.2.9");
    assertThat(dialog().getByRole(AriaRole.ALERT))
        .containsText("pools. Edit their members in the plan file");
    press(page, "Cancel");
    add("policy-near", "A", "IPv4 address", "192.0.2.9");
    assertThat(dialog().getByRole(AriaRole.ALERT))
        .containsText("Edit the variants in the plan file");
    assertThat(field("Reason")).hasCount(0);
    press(page, "Cancel");
    assertThat(button("Remove 192")).hasCount(0);

    press(page, "Edit " + near);
    field("IPv4 address").fill("192.0.2.6");
    press(page, "Preview");
    confirm(page, "Save");
    assertThat(records(near)).containsExactly("A 60 192.0.2.6");
    assertThat(live(near).getRecordSets(0).getVariants(0).getValuesList())
        .containsExactly("192.0.2.3");

    press(page, "Edit " + pool);
    field("TTL").fill("5");
    assertThat(field("IPv4 address")).hasCount(0);
    inspectLayouts(page, "record-pool");
    press(page, "Preview");
    confirm(page, "Save");
    assertThat(live(pool).getDefinition().getPooled(0).getTtlSeconds()).isEqualTo(5);

    press(page, "Edit " + pool);
    field("Replace the routing policy with static values").check();
    press(page, "Preview");
    assertThat(dialog()).containsText("Failover ends at " + pool);
    confirm(page, "Save");
    assertThat(live(pool).hasDefinition()).isFalse();

    press(page, "Roll back");
    confirm(page, "Roll back");
    assertThat(live(pool).hasDefinition()).isTrue();

    String file =
        """
        @ 3600 SOA ns1.example. hostmaster 1 3600 600 604800 60
        @ 3600 NS ns1.example.
        @ 3600 NS ns2.example.
        policy-new 60 A 192.0.2.9
        policy-pool 5 A 192.0.2.1
        """;
    press(page, "Import");
    field("Text of the zone file").fill(file);
    press(page, "Preview");
    assertThat(dialog()).containsText("Failover ends at " + pool);
    dialog().getByText("Back", new Locator.GetByTextOptions().setExact(true)).click();
    assertThat(field("Text of the zone file")).hasValue(file);
    field("Text of the zone file").fill(file + "policy-pool 5 A 192.0.2.2");
    press(page, "Preview");
    confirm(page, "Import");
    assertThat(rows()).hasCount(3);
    assertThat(live(pool).hasDefinition()).isTrue();
  }

  @Test
  void textInValuesAndReasonsStaysText() {
    String text = HOSTILE + "; \"quoted\" " + "k".repeat(300);
    openWork("hostile");
    press(page, "Add a record");
    field("Name").fill("hostile");
    field("Type").selectOption("TXT");
    field("Text").fill(text);
    page.keyboard().press("Enter");
    assertThat(dialog()).containsText(HOSTILE);
    confirmByKeyboard(HOSTILE);
    assertThat(rows()).containsText(HOSTILE);
    inspectLayouts(page, "record-long");

    press(page, "Edit hostile");
    assertThat(field("Text")).hasValue(text);
    data.put("hostile." + WORK, "TXT", "\"<b>faster</b>\"");
    press(page, "Preview");
    assertThat(dialog().getByLabel("Live now")).containsText("<b>faster</b>");
    assertThat(page.locator("main img, main b")).hasCount(0);
    press(page, "Cancel");

    rows().getByRole(AriaRole.LINK).click();
    assertThat(region(page, "Edits").locator("[data-label=reason]").last()).hasText(HOSTILE);
    assertThat(page.locator("main img, main b")).hasCount(0);
  }

  @Test
  void importsAZoneFileAfterShowingItsErrorsByLineAndExportsIt() throws IOException {
    String file =
        """
        $ORIGIN moved.example.
        $TTL 300
        @ SOA ns1.example. hostmaster 2027 3600 600 604800 60
        @ NS ns1.example.
        www A 192.0.2.300
        mail MX ten mail
        """;
    open(ada, "zones");
    press(page, "Import a zone file");
    field("Load a file")
        .setInputFiles(
            new FilePayload(
                "moved.zone",
                "text/plain",
                ("\uFEFF" + file.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8)));
    assertThat(field("Text of the zone file")).hasValue(file);
    press(page, "Preview");
    assertThat(dialog().locator("[data-label=line]")).hasText(new String[] {"5", "6"});
    assertThat(dialog()).containsText("'192.0.2.300' is not an IPv4 address");
    inspectLayouts(page, "import-errors");

    press(page, "Go to line 5");
    page.keyboard().insertText("www A 192.0.2.30");
    press(page, "Go to line 6");
    page.keyboard().insertText("@ MX 10 www");
    press(page, "Preview");
    assertThat(dialog()).containsText("This creates the zone with 2 names");
    confirm(page, "Import");
    page.locator(".notice a").click();
    assertThat(rows()).hasCount(3);

    Download download = page.waitForDownload(() -> press(page, "Export"));
    assertThat(download.suggestedFilename()).isEqualTo("moved.example.zone");
    String exported = Files.readString(download.path());
    assertThat(exported).contains("2027 ; serial", "www 300 IN A 192.0.2.30");

    press(page, "Import");
    field("Text of the zone file").fill(exported.replace("A 192.0.2.30", "TXT gone"));
    press(page, "Preview");
    assertThat(field("Warnings")).containsText("www.moved.example.");
    assertThat(dialog()).not().containsText(OVERRIDE);
    assertThat(dialog().locator(".removed")).hasText("− A 300 192.0.2.30");
    assertThat(overridesAt("www.moved.example.")).isEmpty();
    inspectLayouts(page, "import-preview");
    confirmDespiteWarnings(page, "Import");
    assertThat(notice()).containsText("1 name changed.");
    assertThat(live("moved.example.").getGeneration())
        .isLessThan(live("www.moved.example.").getGeneration());
    assertThat(row("gone")).hasCount(1);
    press(page, "Roll back");
    confirm(page, "Roll back");
    assertThat(records("www.moved.example.")).containsExactly("A 300 192.0.2.30");

    // The plan of the first import is cleaned, so the store no longer knows its size.
    page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Overview")).click();
    Locator changes = region(page, "Recent changes");
    assertThat(changes).containsText("plan ");
    assertThat(changes).not().containsText("undefined");
    assertThat(
            changes
                .locator(
                    "tr",
                    new Locator.LocatorOptions()
                        .setHasText(Pattern.compile("plan \\d+ with 1 name")))
                .first()
                .locator("[data-label=subject]"))
        .hasText("www.moved.example.");
    changes
        .locator("[data-label=change]")
        .filter(new Locator.FilterOptions().setHasText(Pattern.compile("^plan \\d+$")))
        .first()
        .getByRole(AriaRole.LINK)
        .click();
    assertThat(page.locator("main")).containsText("What it changed");
    assertThat(page.locator("main")).not().containsText("of 0 names");
  }

  @Test
  void theListOfZonesLeadsToRecordsWithTheirOwnersAndHealth() {
    data.reportBackends();
    open(ada, "zones");
    page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(SHOWN)).click();

    assertThat(row("www.eu.example.")).containsText("plan files");
    assertThat(row("shop.eu.example.")).containsText("manual change");
    assertThat(row("_sip")).containsText("direct writes");
    assertThat(row("pool.eu.example.")).containsText("degraded");
    assertThat(row("pool.eu.example.")).containsText("192.0.2.3 down");
    assertThat(page.locator(".facts summary")).containsText("source dns at bbbbbbbb on main");
    page.screenshot(new Page.ScreenshotOptions().setPath(SCREENSHOTS.resolve("console-zone.png")));

    page.locator(".facts summary").click();
    assertThat(region(page, "SOA")).containsText("hostmaster.eu.example.");
    assertThat(region(page, "Guards")).containsText("never-empty");
    assertThat(region(page, "DNSSEC")).containsText("unsigned");
    assertThat(region(page, "Secondaries")).containsText("lists no secondary");
    inspectLayouts(page, "zone");

    page.getByLabel("Record type").selectOption("MX");
    assertThat(rows()).hasText(new Pattern[] {Pattern.compile("10 mail.eu.example.")});
    press(page, "Clear");
    page.getByLabel("Value contains").fill("SPF1");
    assertThat(rows()).hasText(new Pattern[] {Pattern.compile("v=spf1")});

    page.navigate(node.console() + "#/zone/" + WORK);
    assertThat(region(page, "Records")).containsText(WORK);
    page.locator(".facts summary").click();
    assertThat(region(page, "Secondaries")).containsText("127.0.0.1:9");
  }

  @Test
  void searchesByValueInPagesWhoseAddressesCanBeShared() {
    List<String> names = IntStream.range(100, 160).mapToObj(i -> "h" + i + "." + WORK).toList();
    data.enact("hosts", data.planAll("hosts", "203.0.113.7", names));
    open(rita, "endpoint");

    page.getByLabel("Points to").fill("203.0.113");
    assertThat(page.getByLabel("Points to")).hasAttribute("aria-invalid", "true");
    page.getByLabel("Points to").fill("203.0.113.0/24");
    assertThat(rows().first()).containsText("h100.");
    assertThat(rows()).hasCount(50);
    press(page, "Next page");
    assertThat(rows()).hasCount(10);
    assertThat(button("Next page")).isDisabled();
    inspectLayouts(page, "names");
    press(page, "Previous page");
    assertThat(rows()).hasCount(50);
    press(page, "Next page");
    assertThat(rows()).hasCount(10);

    page.reload();
    assertThat(rows().first()).containsText("h150.");
    assertThat(page.getByLabel("Points to")).hasValue("203.0.113.0/24");

    page.getByLabel("Points to").fill("192.0.2.3");
    assertThat(row("pool.eu.example.")).containsText("192.0.2.3 is in pool main");
    assertThat(row("intranet.eu.example.")).containsText("192.0.2.3 (rule 1");
  }

  @Test
  void aReaderSeesNoEditingControlsAndTheNodeRefusesItsWrites() {
    open(rita, "zone/" + SHOWN);
    assertThat(row("shop.eu.example.")).containsText("manual change");
    assertThat(page.locator("main button")).hasText(new String[] {"Export", "Search"});
    assertThat(region(page, "Records")).containsText("You cannot edit or delete these records");

    int status =
        page.request()
            .post(
                node.console() + "/api/holdfast.v1.RecordSetService/PutRecordSets",
                RequestOptions.create()
                    .setHeader("Holdfast-Console", "1")
                    .setData(
                        """
                        {"recordSets": [{"name": "www.eu.example.", "type": "A", "values": ["192.0.2.66"]}]}\
                        """))
            .status();
    assertThat(status).isEqualTo(403);
    assertThat(records("www.eu.example.")).containsExactly("A 60 192.0.2.80");

    page.keyboard().press("2");
    assertThat(page.locator("h1")).hasText("Zones");
    assertThat(page.locator("tbody")).containsText(SHOWN);
    assertThat(page.locator("[data-label='budget left']").first()).hasText("unlimited");
    assertThat(page.locator("main button")).hasCount(0);
  }

  @Test
  void anOperatorOfASubtreeWorksThereAndNowhereElse() {
    data.put("app.team." + WORK, "192.0.2.1");
    open(tom, "zone/" + WORK);
    assertThat(rows()).hasText(new Pattern[] {Pattern.compile("app.team.work.example.")});
    assertThat(page.getByRole(AriaRole.ALERT)).hasCount(0);
    assertThat(button("Import")).hasCount(0);

    press(page, "Add a record");
    field("Name").fill("other");
    field("IPv4 address").fill("192.0.2.2");
    press(page, "Preview");
    assertThat(field("Name")).hasAccessibleDescription(Pattern.compile("lack the role writer"));
    field("Name").fill("db.team");
    press(page, "Preview");
    confirm(page, "Add");
    assertThat(rows()).hasCount(2);

    data.put("front." + WORK, "CNAME", "db.team." + WORK);
    press(page, "Delete db.team");
    assertThat(dialog().getByRole(AriaRole.ALERT)).isVisible();
    assertThat(dialog()).not().containsText("front");
    assertThat(field("Reason")).hasCount(0);
  }
}
