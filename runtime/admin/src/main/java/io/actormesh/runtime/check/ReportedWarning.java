package io.actormesh.runtime.check;

import io.actormesh.runtime.telemetry.NodeWarning;

/** A node's warning, with the name of the check that has raised it. */
public record ReportedWarning(String check, NodeWarning warning) {}
