package io.actormesh.gateway;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles SIGHUP. Java has no standard API for signals. The module {@code jdk.unsupported} exports
 * one, which is called reflectively because the compiler's warning about it cannot be suppressed.
 */
final class HangupSignal {

  private static final Logger LOG = LoggerFactory.getLogger(HangupSignal.class);

  private HangupSignal() {}

  /** Runs an action on each signal, instead of stopping the JVM. */
  static void handle(Runnable action) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      var run =
          MethodHandles.publicLookup()
              .findVirtual(Runnable.class, "run", MethodType.methodType(void.class));
      Object previous =
          signal
              .getMethod("handle", signal, handler)
              .invoke(
                  null,
                  signal.getConstructor(String.class).newInstance("HUP"),
                  MethodHandleProxies.asInterfaceInstance(
                      handler, MethodHandles.dropArguments(run.bindTo(action), 0, signal)));
      if (handler.getField("SIG_IGN").get(null).equals(previous)) {
        LOG.info("SIGHUP is ignored, as under nohup, so only a changed file causes a reload");
      }
    } catch (ReflectiveOperationException e) {
      LOG.info("SIGHUP is not available on this platform, so only a changed file causes a reload");
    }
  }
}
