import { useState } from "preact/hooks";
import { count, duration, latency, plural } from "./format";
import { ON_DEMAND, useLive } from "./live";
import { Empty, LivePanel, Loaded, Panel } from "./parts";
import type { Failure, Failures as Page } from "./types";

type Count = Page["counts"][number];

const MAX_EXAMPLES = 20;

/** The failure code of calls that a service deliberately rejected with an application error. */
export const REJECTED = "MESH-REJECTED";

const failed = (page: Page) => page.counts.filter(({ code }) => code !== REJECTED);
const rejected = (page: Page) => page.counts.filter(({ code }) => code === REJECTED);

/** The page that counts failed calls by service and code, with examples of each. */
export function Failures() {
  const live = useLive<Page>("failures", 2000);
  return (
    <>
      <h1>Failures</h1>
      <p class="lead">The counts cover all nodes. Expand a row to see recent calls with their attempts and candidate endpoints.</p>
      <Loaded live={live}>
        {(page) => (
          <>
            <Panel title="Failed calls">
              <Counts page={page} counts={failed(page)} />
            </Panel>
            {rejected(page).length > 0 && (
              <Panel title="Rejected by services" note="application errors">
                <Counts page={page} counts={rejected(page)} />
              </Panel>
            )}
          </>
        )}
      </Loaded>
    </>
  );
}

/** The overview's panel with the services that failed last. */
export function RecentFailures() {
  const live = useLive<Page>("failures", 3000);
  return (
    <LivePanel title="Recent failures" note={<a href="#/failures">All</a>} live={live}>
      {(page) => <Counts page={page} counts={failed(page).slice(0, 4)} />}
    </LivePanel>
  );
}

function Counts({ page, counts }: { page: Page; counts: Count[] }) {
  return counts.length === 0 ? (
    <Empty title="No failures">No call has failed since the nodes started.</Empty>
  ) : (
    <ul class="failures">
      {counts.map((row) => (
        <Row key={`${row.service} ${row.code}`} page={page} row={row} />
      ))}
    </ul>
  );
}

function examples(page: Page, { service, code }: Count): Failure[] {
  return page.failures.filter((call) => call.service === service && call.code === code);
}

function Row({ page, row }: { page: Page; row: Count }) {
  const [open, setOpen] = useState(false);
  return (
    <li>
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>
          <span class="code">{row.code}</span>
          <span class="where">{row.service}</span>
          <span class="message">{examples(page, row)[0]?.message}</span>
          <span class="when">
            <strong>{plural(row.count, "call")}</strong> in {duration(page.periodSeconds * 1000)},{" "}
            {row.total > row.count && `${count(row.total)} since start, `}
            latest <time>{duration(row.millisAgo)} ago</time>
          </span>
        </summary>
        {open && <Examples row={row} />}
      </details>
    </li>
  );
}

/** The sampled calls of one row. They are not polled, so that new failures do not replace them while the user is reading. */
function Examples({ row }: { row: Count }) {
  const live = useLive<Page>(`failures?service=${encodeURIComponent(row.service)}`, ON_DEMAND);
  const [selected, select] = useState("");
  const calls = live.data ? examples(live.data, row).slice(0, MAX_EXAMPLES) : [];
  const shown = calls.find((call) => id(call) === selected) ?? calls[0];
  return (
    <div class="record">
      <LivePanel title={`Sample of ${row.code} from ${row.service}`} live={live}>
        {() => (
          <>
            {shown ? <FailureDetails failure={shown} /> : <p>The nodes have no record of these calls.</p>}
            <ul class="others">
              {calls.map((call) => (
                <li key={id(call)}>
                  <button class="small" aria-pressed={call === shown} onClick={() => select(id(call))}>
                    {duration(call.millisAgo)} ago, {call.operation}
                  </button>
                </li>
              ))}
            </ul>
          </>
        )}
      </LivePanel>
    </div>
  );
}

/** Returns the display name of the caller. A call that arrived through an HTTP ingress is shown as "HTTP client of <node>". */
function caller({ caller, node }: Failure): string {
  if (caller === `ingress@${node}`) {
    return `HTTP client of ${node}`;
  }
  return caller === node ? node : `${caller} on ${node}`;
}

function id(failure: Failure): string {
  return `${failure.node} ${failure.traceId} ${failure.elapsedMicros}`;
}

function FailureDetails({ failure }: { failure: Failure }) {
  return (
    <>
      <p>{failure.message}</p>
      <p class="fix">{failure.fix}</p>
      <dl>
        <Lines name="Operation" lines={[failure.operation]} />
        <Lines name="Caller" lines={[caller(failure)]} />
        <Lines name="Duration" lines={[latency(failure.elapsedMicros)]} />
        <Lines name="Phase" lines={[failure.phase]} />
        <Lines name="Started" lines={[{ NO: "no, safe to retry", MAYBE: "maybe", YES: "yes" }[failure.started]]} />
        <Lines name="Attempts" lines={failure.attempts} />
        <Lines name="Routing decision" lines={[failure.because]} />
        <Lines name="Candidates" lines={failure.candidates} />
        <Lines name="Trace" lines={[failure.traceId]} />
      </dl>
    </>
  );
}

function Lines({ name, lines }: { name: string; lines: (string | undefined)[] }) {
  return !lines[0] ? null : (
    <>
      <dt>{name}</dt>
      <dd>{lines.map((line) => <div>{line}</div>)}</dd>
    </>
  );
}
