package io.actormesh.gateway;

import com.typesafe.config.ConfigException;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.StartException;
import java.io.File;

/** Starts a node that serves the proxy routes of a configuration file. */
public final class Gateway {

  private static final int START_FAILED = 1;
  private static final int USAGE_ERROR = 2;
  private static final String USAGE =
      """
      Usage: actormesh-gateway FILE
      Routes HTTP and gRPC requests as the HOCON or JSON file specifies, for example:
        actormesh.external.billing.endpoints = [{ address = "127.0.0.1:9001" }]
        actormesh.ingress.proxy = [{ host = api.example.com, prefix = "/", service = billing }]""";

  private Gateway() {}

  /** Starts the gateway, which runs until it is drained. */
  public static void main(String[] args) {
    String argument = args.length == 1 ? args[0] : "";
    if (argument.equals("--help") || argument.equals("-h")) {
      System.out.println(USAGE);
    } else if (argument.isEmpty() || argument.startsWith("-")) {
      exit(USAGE_ERROR, "Expected one argument, the configuration file.\n" + USAGE);
    } else {
      try {
        MeshNode.builder().config(GatewayFile.read(new File(argument))).start();
      } catch (ConfigException | ConfigurationException | StartException e) {
        exit(START_FAILED, String.valueOf(e.getMessage()));
      }
    }
  }

  private static void exit(int code, String message) {
    System.err.println(message);
    System.exit(code);
  }
}
