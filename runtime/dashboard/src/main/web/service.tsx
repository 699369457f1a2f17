import { TrafficCharts } from "./chart";
import { ago, count,  latency, rate, share } from "./format";
import { KeysPanel } from "./keys";
import { useLive } from "./live";
import { REJECTED } from "./failures";
import { Limits } from "./limits";
import { CallStat, Empty, FailureRatio, FailureStat, Loaded, Panel, Rejected, Stat, State, Table } from "./parts";
import { PolicyPanel } from "./policy";
import type { Calls, Endpoint, Service as ServicePage } from "./types";

/** The detail page of a service. */
export function Service({ name }: { name: string }) {
  const live = useLive<ServicePage>(`services/${encodeURIComponent(name)}`);
  if (!live.data && live.failure?.status === 404) {
    return (
      <>
        <h1>{name}</h1>
        <Empty title="Service not found">
          The service appears here as soon as a node hosts it. <a href="#/">Go to the overview</a>
        </Empty>
      </>
    );
  }
  return (
    <>
      <p class="trail">
        <a href="#/">Overview</a> <span aria-hidden="true">/</span>
      </p>
      <h1>{name}</h1>
      <Loaded live={live}>
        {(service) => (
          <>
            {service.panic && (
              <p class="notice bad">Panic mode: too many endpoints are unhealthy, so calls are sent to all endpoints.</p>
            )}
            <Stats service={service} />
            <Panel title="Endpoints">
              <Endpoints endpoints={service.endpoints} />
            </Panel>
            <KeysPanel name={name} endpoints={service.endpoints} />
            <div class="columns even">
              <div>
                <TrafficCharts service={name} />
                <Panel title="Operations">
                  <Operations operations={service.operations} />
                </Panel>
              </div>
              <div>
                <Panel title="Outcomes" note="since the nodes started">
                  <Outcomes calls={service.calls} />
                </Panel>
                <Panel title="Limits" note="enforced by callers and hosting nodes">
                  <Limits limits={service.limits} quotas={service.quotas} />
                </Panel>
              </div>
            </div>
          </>
        )}
      </Loaded>
      {live.data && <PolicyPanel name={name} />}
    </>
  );
}

function Stats({ service }: { service: ServicePage }) {
  const calls = service.calls;
  const ready = service.endpoints.filter((endpoint) => endpoint.excluded === "").length;
  return (
    <dl class="strip">
      <CallStat calls={calls} />
      <FailureStat calls={calls} />
      <Stat name="Median" value={latency(calls.p50Micros)} />
      <Stat name="99th percentile" value={latency(calls.p99Micros)} />
      <Stat
        name="Endpoints in use"
        value={`${ready} of ${service.endpoints.length}`}
        tone={ready < service.endpoints.length ? "bad" : undefined}
      />
    </dl>
  );
}

function Endpoints({ endpoints }: { endpoints: Endpoint[] }) {
  if (endpoints.length === 0) {
    return <Empty title="No endpoints">Calls fail with MESH-NO-ROUTE until a node hosts the service.</Empty>;
  }
  return (
    <Table
      label="Endpoints"
      rows={[...endpoints].sort((a, b) => a.endpoint.localeCompare(b.endpoint, "en", { numeric: true }))}
      id={(endpoint) => endpoint.endpoint}
      tone={(endpoint) => (endpoint.excluded ? "bad" : undefined)}
      columns={[
        { name: "Endpoint", cell: (endpoint) => <strong>{endpoint.endpoint}</strong> },
        { name: "State", cell: (endpoint) => <Health endpoint={endpoint} /> },
        { name: "Zone", cell: (endpoint) => endpoint.zone || "–" },
        { name: "Version", cell: (endpoint) => endpoint.version || "–" },
        { name: "Weight", numeric: true, cell: (endpoint) => endpoint.weight },
        { name: "Calls/s", numeric: true, cell: ({ calls }) => rate(calls.callsPerSecond) },
        { name: "Failed", numeric: true, cell: ({ calls }) => <FailureRatio calls={calls} /> },
        { name: "Rejected", numeric: true, cell: ({ calls }) => <Rejected calls={calls} /> },
        { name: "p99", numeric: true, cell: ({ calls }) => latency(calls.p99Micros) },
        { name: "Running", numeric: true, cell: ({ hosted }) => (hosted ? count(hosted.inProgress) : "–") },
        { name: "Queued", numeric: true, cell: ({ hosted }) => <Queued hosted={hosted} /> },
      ]}
    />
  );
}

function Health({ endpoint }: { endpoint: Endpoint }) {
  if (endpoint.excluded) {
    return (
      <>
        <State tone="bad">excluded</State>
        <span class="why">
          {endpoint.excluded}, for {ago(endpoint.since)}
        </span>
      </>
    );
  }
  const admitted = Object.entries(endpoint.hosted?.limits ?? {});
  if (admitted.length === 0 && !endpoint.hosted?.overloadLevel) {
    return <State tone="good">ready</State>;
  }
  return (
    <>
      <State tone="warn">overloaded</State>
      {admitted.length > 0 && (
        <span class="why">
          admits up to {admitted.map(([priority, limit]) => `${count(limit)} ${priority.toLowerCase()}`).join(", ")} calls
        </span>
      )}
    </>
  );
}

function Queued({ hosted }: { hosted: Endpoint["hosted"] }) {
  if (!hosted) {
    return <>–</>;
  }
  return (
    <>
      {count(hosted.queued)}
      {hosted.queued > 0 && <span class="quiet"> for {latency(hosted.queueAgeMicros)}</span>}
    </>
  );
}

function Operations({ operations }: { operations: Record<string, Calls> }) {
  const rows = Object.entries(operations);
  if (rows.length === 0) {
    return <Empty title="No calls yet" />;
  }
  return (
    <Table
      label="Operations"
      rows={rows}
      id={([name]) => name}
      columns={[
        { name: "Operation", cell: ([name]) => <strong>{name}</strong> },
        { name: "Calls/s", numeric: true, cell: ([, calls]) => rate(calls.callsPerSecond) },
        { name: "Failed", numeric: true, cell: ([, calls]) => <FailureRatio calls={calls} /> },
        { name: "Rejected", numeric: true, cell: ([, calls]) => <Rejected calls={calls} /> },
        { name: "Median", numeric: true, cell: ([, calls]) => latency(calls.p50Micros) },
        { name: "p99", numeric: true, cell: ([, calls]) => latency(calls.p99Micros) },
      ]}
    />
  );
}

function Outcomes({ calls }: { calls: Calls }) {
  const rows: [string, number][] = [["OK", calls.calls - calls.failed], ...Object.entries(calls.failures)];
  rows.sort(([, a], [, b]) => b - a);
  return (
    <ul class="outcomes">
      {rows.map(([code, number]) => (
        <li key={code} class={code === "OK" ? "good" : code === REJECTED ? "idle" : "bad"}>
          <span class="code">{code}</span>
          <span class="figure">{count(number)}</span>
          <span class="figure quiet">{share(number, calls.calls)}</span>
          <progress max={Math.max(1, calls.calls)} value={number} aria-hidden="true" />
        </li>
      ))}
    </ul>
  );
}
