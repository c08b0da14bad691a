package dev.holdfast.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignInIT {

  @Test
  void signsInWithTokenThatScriptsCannotRead(@TempDir Path directory) throws IOException {
    try (ProtectedNode node = ProtectedNode.start(directory);
        Chromium chromium = new Chromium()) {
      String token = node.token("ada");
      Page page = chromium.open(node.console().replace("/console", "/"), ColorScheme.LIGHT, 1280);
      assertThat(page.getByLabel("Token")).isVisible();
      assertThat(page).hasURL(node.console());
      assertThat(page.locator("pre")).containsText("holdfast access token create web --for NAME");
      Pages.inspect(page, "sign-in");

      page.getByLabel("Token").fill("holdfast_wrong");
      Pages.press(page, "Sign in");
      assertThat(page.getByRole(AriaRole.ALERT)).containsText("not a token");

      page.getByLabel("Token").fill(token);
      Pages.press(page, "Sign in");
      assertThat(page.locator("header")).containsText("ada at n1");
      assertThat(Pages.region(page, "Nodes")).containsText("leader");
      assertThat(page.evaluate("document.cookie")).isEqualTo("");

      Pages.press(page, "Sign out");
      assertThat(page.getByLabel("Token")).isVisible();
      chromium.assertNoProblems();
    }
  }

  @Test
  void signsInWithClientCertificate(@TempDir Path directory) throws IOException {
    try (ProtectedNode node = ProtectedNode.start(directory);
        Chromium chromium = new Chromium()) {
      Page page = chromium.openWithCertificate(node.console(), directory, "admin");
      assertThat(page.locator("header")).containsText("admin at n1");
      assertThat(Pages.region(page, "Nodes")).containsText("leader");
      Locator expiry = Pages.region(page, "Expiry");
      assertThat(expiry).containsText("certificate of node");
      assertThat(expiry).containsText("admin");
      assertThat(expiry.getByText("certificate of node").first()).isHidden();
      expiry.locator("summary").click();
      assertThat(expiry.getByText("certificate of node").first()).isVisible();
      assertThat(page.getByText("Sign out")).hasCount(0);
      chromium.assertNoProblems();
    }
  }
}
