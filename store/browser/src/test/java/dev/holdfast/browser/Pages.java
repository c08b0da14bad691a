package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.nio.file.Path;

/// Finds and uses the parts of the console's pages.
final class Pages {

  static final int DESKTOP = 1360;
  static final int PHONE = 390;
  static final String REASON = "the test asks for it";

  /// With this property the screenshots of the docs are written anew.
  static final Path SCREENSHOTS =
      Path.of(Boolean.getBoolean("screenshots.rewrite") ? "../../docs/images" : "target");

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
    page.screenshot(
        new Page.ScreenshotOptions().setPath(Path.of("target", name + ".png")).setFullPage(true));
    assertThat(Chromium.violations(page)).isEmpty();
    assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth")).isEqualTo(true);
  }

  static void confirm(Page page, String button) {
    submit(page, button);
    assertThat(page.locator("dialog")).hasCount(0);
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
