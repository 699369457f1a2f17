package io.actormesh.spring.autoconfigure;

import org.springframework.context.SmartLifecycle;

/** A bean that acts in one phase of the application's shutdown. Higher phases stop first. */
abstract class ShutdownStep implements SmartLifecycle {

  /** The phase just before Spring Boot's graceful shutdown. */
  static final int BEFORE_GRACEFUL_SHUTDOWN = DEFAULT_PHASE - 1023;

  /** The phase between Spring Boot's graceful shutdown and the stop of its web server. */
  static final int BEFORE_SERVER_STOP = DEFAULT_PHASE - 1536;

  private final int phase;
  private volatile boolean running;

  ShutdownStep(int phase) {
    this.phase = phase;
  }

  /** Runs the step. The shutdown continues when this method returns. */
  abstract void onStop();

  @Override
  public int getPhase() {
    return phase;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public void start() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    onStop();
  }
}
