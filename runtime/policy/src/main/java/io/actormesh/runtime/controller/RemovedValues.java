package io.actormesh.runtime.controller;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.UnitFormat;
import java.util.List;

/** The values that no setting accepts, but that a stored policy can contain. */
final class RemovedValues {

  private record Row(String key, String value, String replacement, String fix) {}

  private static final List<Row> ROWS =
      List.of(
          new Row(
              "instances",
              "auto",
              "1",
              "Rewrite handlers that block as functions, or choose a fixed number of instances"),
          new Row("execution", "event-loop", "auto", "Use auto, which has the same threads"));

  private RemovedValues() {}

  /** Returns a policy's settings with the default for each removed value, and adds its error. */
  static Config replace(String name, Config settings, Findings findings) {
    Config result = settings;
    for (Row row : ROWS) {
      ConfigValue value = settings.root().get(row.key());
      if (value != null && row.value().equals(UnitFormat.text(value))) {
        findings.add(
            Finding.error(
                ConfigUtil.joinPath("actormesh", "services", name, row.key()),
                value.origin().description(),
                "the value " + row.value() + " has been removed",
                row.fix()));
        result =
            result.withValue(
                row.key(),
                ConfigValueFactory.fromAnyRef(row.replacement()).withOrigin(value.origin()));
      }
    }
    return result;
  }
}
