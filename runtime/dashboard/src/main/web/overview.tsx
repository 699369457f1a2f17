import { TrafficCharts } from "./chart";
import { RecentFailures } from "./failures";
import { latency, plural, rate } from "./format";
import { Graph } from "./graph";
import { useLive } from "./live";
import { CallStat, Empty, FailureRatio, FailureStat, Loaded, Panel, Rejected, Stat, State, Table } from "./parts";
import { markUnresponsive, type NodeStatus } from "./status";
import type { ServiceTraffic, Traffic } from "./types";

/** The overview page, which summarizes the whole mesh. */
export function Overview({ nodes: members }: { nodes: NodeStatus[] }) {
  const traffic = useLive<Traffic>("traffic");
  const nodes = markUnresponsive(traffic.data?.missing ?? [], members);
  return (
    <Loaded live={traffic}>
      {(data) => (
        <>
          <h1 class="hidden">Overview</h1>
          <Stats traffic={data} nodes={nodes} />
          {data.services.length === 0 ? (
            <Empty title="No services yet">
              Host a service with <code>MeshNode.builder().host(…)</code>. It appears here once its node has joined.
            </Empty>
          ) : (
            <div class="columns">
              <div>
                <Panel title="Calls between services" note="calls per second in the last 10 s, and 99th percentile">
                  <Graph traffic={data} downNodes={unhealthyNodeNames(nodes)} />
                </Panel>
                <Panel title="Services" note="rates of the last 10 s">
                  <Services services={data.services} />
                </Panel>
              </div>
              <div>
                <TrafficCharts />
                <Panel title="Nodes" note={<a href="#/nodes">Timeline</a>}>
                  <NodeList nodes={nodes} />
                </Panel>
                <RecentFailures />
              </div>
            </div>
          )}
        </>
      )}
    </Loaded>
  );
}

function unhealthyNodeNames(nodes: NodeStatus[]): Set<string> {
  return new Set(nodes.filter((node) => node.tone === "bad").map((node) => node.name));
}

function Stats({ traffic, nodes }: { traffic: Traffic; nodes: NodeStatus[] }) {
  const calls = traffic.calls;
  const members = nodes.filter((node) => node.node);
  const ready = members.filter((node) => node.tone === "good").length;
  const available = traffic.services.filter((service) => service.ready > 0).length;
  return (
    <dl class="strip">
      <CallStat calls={calls} />
      <FailureStat calls={calls} />
      <Stat name="99th percentile" value={latency(calls.p99Micros)} more={`median ${latency(calls.p50Micros)}`} />
      <Stat
        name="Nodes ready"
        value={`${ready} of ${members.length}`}
        tone={ready < members.length ? "bad" : undefined}
      />
      <Stat
        name="Services available"
        value={`${available} of ${traffic.services.length}`}
        tone={available < traffic.services.length ? "bad" : undefined}
      />
    </dl>
  );
}

function Services({ services }: { services: ServiceTraffic[] }) {
  return (
    <Table
      label="Services"
      rows={services}
      id={(service) => service.name}
      columns={[
        {
          name: "Service",
          cell: (service) => <a href={`#/services/${encodeURIComponent(service.name)}`}>{service.name}</a>,
        },
        { name: "Endpoints", cell: (service) => <Ready service={service} /> },
        { name: "Calls/s", numeric: true, cell: ({ calls }) => rate(calls.callsPerSecond) },
        { name: "Failed", numeric: true, cell: ({ calls }) => <FailureRatio calls={calls} /> },
        { name: "Rejected", numeric: true, cell: ({ calls }) => <Rejected calls={calls} /> },
        { name: "Median", numeric: true, cell: ({ calls }) => latency(calls.p50Micros) },
        { name: "p99", numeric: true, cell: ({ calls }) => latency(calls.p99Micros) },
      ]}
    />
  );
}

function Ready({ service }: { service: ServiceTraffic }) {
  if (service.panic) {
    return <State tone="bad">panic mode</State>;
  }
  if (service.ready === service.instances && service.ready > 0) {
    return <State tone="good">{plural(service.ready, "ready", "ready")}</State>;
  }
  return (
    <State tone={service.ready === 0 ? "bad" : "warn"}>
      {service.ready} of {service.instances} ready
    </State>
  );
}

function NodeList({ nodes }: { nodes: NodeStatus[] }) {
  return (
    <ul class="nodes">
      {nodes.map((node) => (
        <li key={node.address} data-node={node.name}>
          <strong>{node.name}</strong>
          <State tone={node.tone}>{node.label}</State>
          {node.node && (
            <span class="quiet">{[node.node.zone, node.node.version].filter(Boolean).join(" · ")}</span>
          )}
        </li>
      ))}
    </ul>
  );
}
