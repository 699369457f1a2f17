package io.actormesh.runtime.replay;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The content of a request to an external service, by which a reused step name is detected.
 *
 * @param summary the method, the target, the significant headers and the hash of a complete body
 * @param streamedBody reads a streamed body and returns its hash; null if there is no such body
 */
public record StepRequest(
    String summary, @Nullable Supplier<CompletionStage<String>> streamedBody) {}
