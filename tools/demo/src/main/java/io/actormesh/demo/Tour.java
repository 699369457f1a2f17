package io.actormesh.demo;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The commands that the demo suggests when it leaves the nodes running. */
final class Tour {

  private Tour() {}

  static List<String> lines(List<Node> nodes, Path logs) {
    Node first = nodes.get(0);
    Node second = nodes.get(1);
    List<String> lines = new ArrayList<>();
    lines.add("The nodes keep running until you press Ctrl-C. Each of them serves the dashboard:");
    nodes.forEach(node -> lines.add("  " + node.admin() + "/ui/"));
    lines.add("Try:");
    lines.add("  curl -s " + first.http() + "/catalog");
    lines.add(
        "  curl -s "
            + second.http()
            + "/checkout -H 'Content-Type: application/json'"
            + " -d '{\"orderId\":\"mine\",\"lines\":[{\"sku\":\"mug\",\"quantity\":2}]}'");
    lines.add("  curl -sN " + first.http() + "/orders/mine/status -H 'Accept: text/event-stream'");
    lines.add("  ./meshctl top -a " + first.admin());
    lines.add("  ./meshctl check -a " + first.admin());
    lines.add("  ./meshctl policies get pricing -a " + first.admin());
    lines.add("  kill -9 " + second.pid() + "   # " + second.name());
    lines.add("Node logs: " + logs);
    return lines;
  }
}
