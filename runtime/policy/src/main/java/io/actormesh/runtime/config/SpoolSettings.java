package io.actormesh.runtime.config;

import java.nio.file.Path;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of the temporary files in which the ingress keeps large uploads.
 *
 * @param maxBytes the disk budget of all concurrent requests
 * @hidden
 */
@ApiStatus.Internal
public record SpoolSettings(Path directory, long maxBytes) {

  static SpoolSettings read(StrictConfig spool) {
    return new SpoolSettings(
        Path.of(
            spool
                .optionalString("directory", TextRule.PATH)
                .orElseGet(() -> System.getProperty("java.io.tmpdir"))),
        spool.bytes("max-size", 0, 1L << 50));
  }
}
