package io.actormesh.gateway;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.SecretValues;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.node.assembly.StartedNode;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Starts a node that serves the proxy routes of a configuration file. */
public final class Gateway {

  private static final int START_FAILED = 1;
  private static final int USAGE_ERROR = 2;
  private static final String USAGE =
      """
      Usage: actormesh-gateway [--check] FILE
      Routes HTTP and gRPC requests as the HOCON or JSON file specifies, for example:
        actormesh.external.billing.endpoints = [{ address = "127.0.0.1:9001" }]
        actormesh.ingress.proxy = [{ host = api.example.com, prefix = "/", service = billing }]
      The routes are reloaded when the file changes, and on SIGHUP.
      With --check, validates the file and exits.""";

  private Gateway() {}

  /** Starts the gateway, which runs until it is drained. */
  public static void main(String[] args) {
    List<String> arguments = new ArrayList<>(List.of(args));
    boolean check = arguments.remove("--check");
    String argument = arguments.size() == 1 ? arguments.get(0) : "";
    if (argument.equals("--help") || argument.equals("-h")) {
      System.out.println(USAGE);
    } else if (argument.isEmpty() || argument.startsWith("-")) {
      exit(USAGE_ERROR, "Expected one argument, the configuration file.\n" + USAGE);
    } else {
      try {
        if (check) {
          check(new File(argument));
        } else {
          start(new File(argument));
        }
      } catch (ConfigException e) {
        exit(START_FAILED, SecretValues.messageOf(e));
      } catch (ConfigurationException | StartException e) {
        exit(START_FAILED, String.valueOf(e.getMessage()));
      }
    }
  }

  private static void check(File file) {
    GatewayFile.read(file).strictNode().validate().forEach(System.err::println);
    System.out.println(file + " is valid.");
  }

  private static void start(File file) {
    FileReloader reloader = new FileReloader(file);
    HangupSignal.handle(reloader::request);
    WatchedFiles watched = new WatchedFiles();
    GatewayFile settings = GatewayFile.read(file, watched::add);
    MeshNode.builder().config(settings.settings()).trainIfRequested(ConfigFactory.empty());
    MeshNodeBuilder node = settings.node();
    settings.requireAccessRules();
    settings
        .discardedLists()
        .forEach(warning -> LoggerFactory.getLogger(Gateway.class).warn("{}", warning));
    reloader.start(StartedNode.of(node.start()).managed(), watched);
  }

  private static void exit(int code, String message) {
    System.err.println(message);
    System.exit(code);
  }
}
