package io.actormesh.benchmarks.calls;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads what the JVMs of a contender have allocated and compiled so far. */
public final class JvmMeter {

  /** A contender is warm when its compilers work for less than this part of a run. */
  private static final double COMPILING = 0.1;

  private static final int MOST_WARM_UPS = 60;

  private final List<ThreadMXBean> threads = new ArrayList<>();
  private final List<CompilationMXBean> compilers = new ArrayList<>();

  /** Puts load on the contender. */
  @FunctionalInterface
  public interface Run {
    void once() throws Exception;
  }

  /** Connects to JVMs that this one has started, for as long as it lives. */
  public JvmMeter(List<Long> pids) throws IOException, AttachNotSupportedException {
    for (long pid : pids) {
      MBeanServerConnection beans = connect(pid);
      threads.add(ManagementFactory.getPlatformMXBean(beans, ThreadMXBean.class));
      compilers.add(ManagementFactory.getPlatformMXBean(beans, CompilationMXBean.class));
    }
  }

  @SuppressWarnings("BanJNDI") // the address is that of a child process, on loopback
  private static MBeanServerConnection connect(long pid)
      throws IOException, AttachNotSupportedException {
    VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
    try {
      JMXServiceURL address = new JMXServiceURL(jvm.startLocalManagementAgent());
      return JMXConnectorFactory.connect(address).getMBeanServerConnection();
    } finally {
      jvm.detach();
    }
  }

  /** Of the threads that live: those of a contender's pools do. */
  public long allocatedBytes() {
    return threads.stream()
        .flatMapToLong(jvm -> Arrays.stream(jvm.getThreadAllocatedBytes(jvm.getAllThreadIds())))
        .filter(bytes -> bytes > 0)
        .sum();
  }

  /**
   * Repeats a run until the code is compiled. Its cost does not tell: that stays level for a while.
   *
   * @param seconds how long one run takes
   */
  public void warmUp(double seconds, Run run) throws Exception {
    for (int i = 0; i < MOST_WARM_UPS; i++) {
      long before = compileMillis();
      run.once();
      if (compileMillis() - before < COMPILING * seconds * 1000) {
        return;
      }
    }
  }

  private long compileMillis() {
    return compilers.stream().mapToLong(CompilationMXBean::getTotalCompilationTime).sum();
  }
}
