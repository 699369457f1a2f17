package io.actormesh.benchmarks.calls;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads what a JVM that a benchmark has started has allocated and compiled so far. */
public final class JvmMeter {

  private final ThreadMXBean threads;
  private final CompilationMXBean compilers;

  private JvmMeter(MBeanServerConnection beans) throws IOException {
    threads = ManagementFactory.getPlatformMXBean(beans, ThreadMXBean.class);
    compilers = ManagementFactory.getPlatformMXBean(beans, CompilationMXBean.class);
  }

  /** Connects to the JVM for as long as this one lives. */
  @SuppressWarnings("BanJNDI") // the address is that of a child process, on loopback
  public static JvmMeter of(Process process) throws IOException, AttachNotSupportedException {
    VirtualMachine jvm = VirtualMachine.attach(Long.toString(process.pid()));
    try {
      JMXServiceURL address = new JMXServiceURL(jvm.startLocalManagementAgent());
      return new JvmMeter(JMXConnectorFactory.connect(address).getMBeanServerConnection());
    } finally {
      jvm.detach();
    }
  }

  /** Of the threads that live: those of a server's pools do. */
  public long allocatedBytes() {
    return Arrays.stream(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
        .filter(bytes -> bytes > 0)
        .sum();
  }

  /** How long its compilers have worked. */
  public long compileMillis() {
    return compilers.getTotalCompilationTime();
  }
}
