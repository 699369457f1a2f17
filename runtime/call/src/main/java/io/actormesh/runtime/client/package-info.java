/**
 * The client API for calling services. {@link io.actormesh.runtime.client.ServiceClient} is the
 * entry point for applications. {@link io.actormesh.runtime.client.layer.CallLayers} lists, in
 * order, the layers through which every call passes.
 */
@NullMarked
package io.actormesh.runtime.client;

import org.jspecify.annotations.NullMarked;
