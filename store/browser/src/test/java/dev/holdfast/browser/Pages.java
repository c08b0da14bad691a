package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.Locale;

/// Finds and uses the parts of the console's pages.
final class Pages {

  static final int DESKTOP = 1360;
  static final int PHONE = 390;
  static final String REASON = "the test asks for it";

  /// With this property the screenshots of the docs are written anew.
  static final Path SCREENSHOTS =
      Path.of(Boolean.getBoolean("screenshots.rewrite") ? "../../docs/images" : "target");

  private static final String DIALOG_FITS =
      "[...document.querySelectorAll('dialog')].every(it => it.scrollWidth <= it.clientWidth)";

  private Pages() {}

  static Locator concerns(Page page) {
    return page.getByLabel("Concerns");
  }

  static Locator region(Page page, String name) {
    return page.getByRole(AriaRole.REGION, new Page.GetByRoleOptions().setName(name).setExact(true))
        .first();
  }

  static void press(Page page, String button) {
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button)).first().click();
  }

  /// Saves a screenshot, and checks that the page is accessible and fits its window.
  static void inspect(Page page, String name) {
    save(page, name);
    assertThat(Chromium.violations(page)).isEmpty();
    assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth")).isEqualTo(true);
  }

  private static void save(Page page, String name) {
    page.screenshot(
        new Page.ScreenshotOptions().setPath(Path.of("target", name + ".png")).setFullPage(true));
  }

  /// Inspects the page wide and light, and narrow and dark. New screenshots for the docs come with
  /// the other two combinations.
  static void inspectLayouts(Page page, String name) {
    if (Boolean.getBoolean("screenshots.rewrite")) {
      save(page, layOut(page, name, DESKTOP, ColorScheme.DARK));
      save(page, layOut(page, name, PHONE, ColorScheme.LIGHT));
    }
    inspect(page, layOut(page, name, PHONE, ColorScheme.DARK));
    assertThat(page.evaluate(DIALOG_FITS)).isEqualTo(true);
    inspect(page, layOut(page, name, DESKTOP, ColorScheme.LIGHT));
  }

  /// Returns the name of the screenshot in this layout.
  private static String layOut(Page page, String name, int width, ColorScheme colors) {
    page.setViewportSize(width, 900);
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(colors));
    return "%s-%d-%s".formatted(name, width, colors.name().toLowerCase(Locale.ROOT));
  }

  static void confirm(Page page, String button) {
    submit(page, button);
    assertThat(page.locator("dialog")).hasCount(0);
  }

  static void confirmDespiteWarnings(Page page, String button) {
    page.getByLabel("I have read").check();
    confirm(page, button + " anyway");
  }

  /// Fills in the reason and presses `button`.
  static void submit(Page page, String button) {
    Locator dialog = page.locator("dialog");
    dialog.getByLabel("Reason").fill(REASON);
    dialog
        .getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(button))
        .first()
        .click();
  }
}
