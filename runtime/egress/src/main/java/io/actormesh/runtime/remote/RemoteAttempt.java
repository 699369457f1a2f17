package io.actormesh.runtime.remote;

import io.actormesh.runtime.link.LinkFailure;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;

/** One attempt of a call to another cluster. Its state is confined to its event loop. */
interface RemoteAttempt {

  EventLoop loop();

  /** Sends the call, and releases the payload. */
  void send(ByteBuf payload);

  /** Cancels the call, unless it has completed. */
  void recall();

  /** Fails the call and its streams. */
  void abort(LinkFailure failure, String detail);
}
