package io.actormesh.spring.testing;

import com.typesafe.config.Config;
import io.actormesh.spring.autoconfigure.NodeLauncher;

/** Starts the node of a test context with the {@link TestSettings}. */
class IsolatedLauncher implements NodeLauncher {

  static final String BEAN_NAME = "meshTestLauncher";

  private final TestSettings settings;

  IsolatedLauncher(TestSettings settings) {
    this.settings = settings;
  }

  @Override
  public final Config adjust(Config config) {
    return settings.apply(config);
  }

  /** Reverts the previous test's changes to the mesh. */
  void restore() {}
}
