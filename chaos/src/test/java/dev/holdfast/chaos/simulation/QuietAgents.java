package dev.holdfast.chaos.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/// Silences the logs of enactors and planners: in a simulation they meet more refusals in a minute
/// than in production in a year.
public final class QuietAgents implements BeforeAllCallback, AfterAllCallback {

  private static final Logger AGENTS = (Logger) LoggerFactory.getLogger("dev.holdfast.agents");

  @Override
  public void beforeAll(ExtensionContext context) {
    AGENTS.setLevel(Level.OFF);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    AGENTS.setLevel(null);
  }
}
