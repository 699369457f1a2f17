import { count, duration, plural } from "./format";
import { useLive } from "./live";
import { Empty, Loaded, Panel, State, Table } from "./parts";
import type { Consumer, Consumers as ConsumersPage } from "./types";

/** Polls the list of consumers. Each request queries the database, so the interval is longer than that of other pages. */
export function useConsumers() {
  return useLive<ConsumersPage>("consumers", 3000);
}

/** The event consumers of the mesh, including views and topic subscriptions. */
export function Consumers() {
  const live = useConsumers();
  return (
    <>
      <h1>Consumers</h1>
      <Loaded live={live}>
        {({ consumers, missing }) => (
          <>
            <Incomplete missing={missing} />
            <Panel title="Backlog" note={"including views and topic subscriptions, refreshed every 3\u00a0s"}>
              {consumers.length > 0 ? (
                <ConsumerTable consumers={consumers} />
              ) : (
                <Empty title="No consumers found">A consumer appears here as soon as a node has registered it.</Empty>
              )}
            </Panel>
          </>
        )}
      </Loaded>
    </>
  );
}

/** A warning for each node that failed to list the consumers in its database. */
export function Incomplete({ missing }: { missing: Record<string, string> }) {
  return (
    <>
      {Object.entries(missing).map(([node, reason]) => (
        <p key={node} class="notice warn">
          The list may be incomplete. {node}: {reason}
        </p>
      ))}
    </>
  );
}

export function ConsumerTable({ consumers }: { consumers: Consumer[] }) {
  return (
    <Table
      label="Consumers"
      rows={consumers}
      id={(consumer) => consumer.name}
      columns={[
        { name: "Consumer", cell: ({ name }) => <a href={`#/consumers/${encodeURIComponent(name)}`}>{name}</a> },
        { name: "State", cell: (consumer) => <ConsumerState consumer={consumer} /> },
        { name: "Service", cell: ({ service }) => <a href={`#/services/${encodeURIComponent(service)}`}>{service}</a> },
        { name: "Pending", numeric: true, cell: (consumer) => count(consumer.pendingEvents) },
        { name: "Oldest", numeric: true, cell: (consumer) => (consumer.pendingEvents ? duration(consumer.oldestPendingMs) : "–") },
        { name: "Failing keys", numeric: true, cell: (consumer) => count(consumer.failingKeys) },
      ]}
    />
  );
}

function ConsumerState({ consumer }: { consumer: Consumer }) {
  if (consumer.runningOn.length === 0) {
    return <State tone="bad">not running</State>;
  }
  if (consumer.failingKeys > 0) {
    return <State tone="bad">failing</State>;
  }
  if (consumer.paused) {
    return <State tone="warn">paused</State>;
  }
  return consumer.missingOn.length > 0 ? (
    <State tone="warn">not running on {consumer.missingOn.join(", ")}</State>
  ) : (
    <State tone="good">running on {plural(consumer.runningOn.length, "node")}</State>
  );
}
