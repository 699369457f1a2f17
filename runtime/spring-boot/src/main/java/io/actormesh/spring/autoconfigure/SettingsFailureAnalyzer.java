package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.config.ConfigurationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Replaces the nested stack traces of invalid settings with Spring Boot's short report. */
final class SettingsFailureAnalyzer extends AbstractFailureAnalyzer<ConfigurationException> {

  @Override
  protected FailureAnalysis analyze(Throwable failure, ConfigurationException cause) {
    return new FailureAnalysis(
        String.valueOf(cause.getMessage()), "Correct the settings that are listed above.", cause);
  }
}
