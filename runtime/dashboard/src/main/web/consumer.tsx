import type { ComponentChildren } from "preact";
import { ConsumerTable, useConsumers } from "./consumers";
import { count, plural } from "./format";
import { Lanes } from "./lanes";
import { ON_DEMAND, useLive } from "./live";
import { Empty, LivePanel, Loaded, Panel, Table } from "./parts";
import { useRoute } from "./route";
import type { Consumer as ConsumerStatus, ConsumerDetails, FailingKey } from "./types";
import { nextAttempt, Pager, pauseOffers, Status, useActions } from "./work";

/** One consumer with its failing keys and the operator's actions. */
export function Consumer({ name }: { name: string }) {
  return (
    <>
      <p class="trail">
        <a href="#/consumers">Consumers</a> <span aria-hidden="true">/</span>
      </p>
      <h1>{name}</h1>
      <Loaded live={useConsumers()}>
        {({ consumers }) => {
          const consumer = consumers.find((each) => each.name === name);
          return consumer ? <Details consumer={consumer} /> : <Empty title="Consumer not found" />;
        }}
      </Loaded>
    </>
  );
}

function Details({ consumer }: { consumer: ConsumerStatus }) {
  const { buttons, outcome } = useActions();
  const path = `consumers/${encodeURIComponent(consumer.name)}`;
  const backlog = (consumer.lowerBounds ? "at least " : "") + plural(consumer.pendingEvents, "event");
  const keyButtons = ({ key, sequenceNumber, actions }: FailingKey) => {
    const query = `key=${encodeURIComponent(key)}&sequenceNumber=${sequenceNumber}`;
    const event = `event ${sequenceNumber} of ${key}`;
    return buttons(actions, {
      retry: { label: "Retry", name: `Retry ${event}`, path: `${path}/retry?${query}`, done: `Retrying ${event}.` },
      skip: {
        label: "Skip",
        name: `Skip ${event}`,
        path: `${path}/skip?${query}`,
        done: `Skipped ${event}.`,
        confirm: { title: `Skip ${event}?`, text: "The consumer will never receive this event. It continues with the next event of the key." },
      },
    });
  };
  return (
    <>
      <Panel title="Backlog">
        <ConsumerTable consumers={[consumer]} />
        <div class="tools">
          {buttons(consumer.actions, {
            ...pauseOffers(consumer.name),
            retry: { label: "Retry all", path: `${path}/retry?all=true`, done: "Retrying all failing keys." },
            retire: {
              label: "Retire",
              path: `${path}/retire`,
              done: "Retired.",
              confirm: {
                title: `Retire ${consumer.name}?`,
                text: `The consumer is deleted permanently, with its backlog of ${backlog}. Retiring a view also drops its table.`,
                after: () => (location.hash = "#/consumers"),
              },
            },
          })}
        </div>
        {outcome}
      </Panel>
      {/* The key reloads the list if somebody else pauses or resumes the consumer. */}
      {consumer.failingKeys > 0 && <FailingKeys key={consumer.status} path={path} buttons={keyButtons} />}
      {consumer.hasLanes && <Lanes key={consumer.paused} owner={consumer.name} />}
    </>
  );
}

function FailingKeys({ path, buttons }: { path: string; buttons: (key: FailingKey) => ComponentChildren }) {
  const { after = "" } = useRoute().query;
  const live = useLive<ConsumerDetails>(`${path}?after=${encodeURIComponent(after)}`, ON_DEMAND);
  return (
    <LivePanel title="Failing keys" note="the later events of these keys wait" live={live}>
      {(page) => (
        <div class="instances">
          <Table
            label="Failing keys"
            rows={page.failures}
            id={(failure) => failure.key}
            columns={[
              { name: "Key", cell: (failure) => <bdi>{failure.key}</bdi> },
              { name: "Status", cell: (failure) => <Status of={failure} /> },
              { name: "Event", numeric: true, cell: (failure) => failure.sequenceNumber },
              { name: "Attempts", numeric: true, cell: (failure) => count(failure.attempts) },
              { name: "Next attempt", cell: nextAttempt },
              { name: "Error", cell: (failure) => <bdi>{failure.error}</bdi> },
              { name: "", cell: (failure) => <div class="row-buttons">{buttons(failure)}</div> },
            ]}
          />
          <Pager next={page.next} />
        </div>
      )}
    </LivePanel>
  );
}
