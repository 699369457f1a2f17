package io.actormesh.runtime.remote;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.link.http.HttpTransport;
import io.actormesh.runtime.policy.Policies;

/** The dependencies of the links to other clusters. */
public record RemoteEnvironment(
    HttpTransport transport, LinkLoops loops, Ticker ticker, Policies policies) {}
