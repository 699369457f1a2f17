package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.host.dispatch.HandlerWatchdog;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import io.actormesh.runtime.link.Sampler;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.runtime.telemetry.HostObserver;
import io.actormesh.runtime.tracing.Tracing;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRefProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/** The collaborators that all hosted services share. */
public record HostEnvironment(
    ActorSystem<?> system,
    ActorRefProvider refProvider,
    Ticker ticker,
    Sampler sweeper,
    HostDispatchers dispatchers,
    HandlerWatchdog watchdog,
    HostStreams streams,
    HostObserver observer,
    Function<String, Optional<PayloadCodec>> codecs,
    Consumer<InstanceChange> instanceListener,
    OverloadPropagation overloadPropagation,
    AccessGate access,
    @Nullable Tracing tracing,
    MemoryBudget memory) {}
