package io.actormesh.runtime.remote;

import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.external.http.HttpTransport;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.policy.Policies;
import java.time.Duration;

/**
 * The dependencies of the links to other clusters.
 *
 * @param subscribeTimeout the time after which a reply stream without a subscriber is canceled
 */
public record RemoteEnvironment(
    HttpTransport transport,
    LinkLoops loops,
    Ticker ticker,
    Policies policies,
    AccessGate access,
    Duration subscribeTimeout) {}
