import { type ComponentChildren, createContext } from "preact";
import { useContext, useEffect, useId, useRef, useState } from "preact/hooks";
import { enterToken, LostReply, type Problem } from "./api";
import type { Live } from "./live";
import { clock, count, duration, failureRate, rate, share } from "./format";
import type { Calls } from "./types";

/** The visual style of a status: healthy, needs attention, failed, or neutral. */
export type Tone = "good" | "warn" | "bad" | "idle";

/** A status indicator: a colored dot with a text label, so that the status does not depend on color alone. */
export function State({ tone, children }: { tone: Tone; children: ComponentChildren }) {
  return (
    <span class={`state ${tone}`}>
      <i aria-hidden="true" />
      {children}
    </span>
  );
}

/** The resource from which the enclosed panels take their data. */
const Source = createContext<Live<unknown> | null>(null);

/** Whether an enclosing {@link Loaded} reports an outage, which the enclosed ones then do not repeat. */
const OutageShown = createContext(false);

interface PanelProps {
  title: string;
  note?: ComponentChildren;
}

/** A titled section. It shows the age of the data of the enclosing {@link Loaded}. */
export function Panel({ title, note, children }: PanelProps & { children: ComponentChildren }) {
  const id = `panel-${title.toLowerCase().replace(/\W+/g, "-")}`;
  const live = useContext(Source);
  return (
    <section class="panel" aria-labelledby={id}>
      <header>
        <h2 id={id}>{title}</h2>
        {note && <div class="note">{note}</div>}
        {live?.data !== undefined && <Age at={live.at} />}
        {live?.onDemand && (
          <button class="small" onClick={live.reload}>
            Refresh
          </button>
        )}
      </header>
      {children}
    </section>
  );
}

/** A panel with a resource of its own. Its title and `tools` are also shown while there is no data. */
export function LivePanel<T>({ live, tools, children, ...panel }: PanelProps & LoadedProps<T> & { tools?: ComponentChildren }) {
  return (
    <Source.Provider value={live}>
      <Panel {...panel}>
        {tools && <div class="tools">{tools}</div>}
        <Loaded live={live}>{children}</Loaded>
      </Panel>
    </Source.Provider>
  );
}

function Age({ at }: { at: number }) {
  const [, redraw] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => redraw(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  const age = Date.now() - at;
  return (
    <time class="age note" dateTime={new Date(at).toISOString()} title={`Loaded at ${clock(at)}`}>
      updated {age < 2000 ? "now" : `${duration(age)} ago`}
    </time>
  );
}

/** A labeled statistic. */
export function Stat(props: { name: string; value: string; more?: string; tone?: Tone }) {
  return (
    <div class="figure">
      <dt>{props.name}</dt>
      <dd class={props.tone}>{props.value}</dd>
      {props.more && <dd class="more">{props.more}</dd>}
    </div>
  );
}

/** The current percentage of failed calls. */
export function FailureRatio({ calls }: { calls: Calls }) {
  const failed = failureRate(calls);
  const ratio = share(failed, calls.callsPerSecond);
  return failed > 0 ? <span class="fails">{ratio}</span> : <>{ratio}</>;
}

/** The current percentage of calls that the service deliberately rejects. */
export function Rejected({ calls }: { calls: Calls }) {
  return <>{share(calls.rejectedPerSecond, calls.callsPerSecond)}</>;
}

/** A summary statistic with the call rate, and with the rate of attempts if calls are being retried. */
export function CallStat({ calls }: { calls: Calls }) {
  const attempts = calls.attemptsPerSecond > calls.callsPerSecond ? `, ${rate(calls.attemptsPerSecond)} attempts per second` : "";
  return <Stat name="Calls per second" value={rate(calls.callsPerSecond)} more={`last 10 s, ${count(calls.inFlight)} in flight${attempts}`} />;
}

/** A summary statistic with the percentage of failed calls and the rates of failed and rejected calls. */
export function FailureStat({ calls }: { calls: Calls }) {
  const failed = failureRate(calls);
  const rejected = calls.rejectedPerSecond > 0 ? `, ${rate(calls.rejectedPerSecond)} rejected` : "";
  return (
    <Stat
      name="Failed"
      value={share(failed, calls.callsPerSecond)}
      more={`${rate(failed)} per second${rejected}`}
      tone={failed > 0 ? "bad" : undefined}
    />
  );
}

export function Empty({ title, children }: { title: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <strong>{title}</strong>
      {children && <p>{children}</p>}
    </div>
  );
}

/** The message of a failed request, if there is one. */
export function ErrorNotice({ failure }: { failure?: Problem }) {
  return failure ? (
    <p class={`notice ${failure instanceof LostReply && failure.reconnected ? "warn" : "bad"}`} role="alert">
      {failure.message}
    </p>
  ) : null;
}

interface LoadedProps<T> {
  live: Live<T>;
  children: (data: T) => ComponentChildren;
}

/** Renders the most recent data of a resource with its warnings, the failure of the last request, or a loading indicator. */
export function Loaded<T>({ live, children }: LoadedProps<T>) {
  const outageShown = useContext(OutageShown);
  const { data } = live;
  const failure = outageShown && live.failure?.transient ? undefined : live.failure;
  const remedy = failure?.denied ? <EnterToken /> : failure?.transient && "Retrying every second.";
  if (data === undefined) {
    return failure ? (
      <div class="empty" role="alert">
        <strong>{failure.message}</strong>
        <p>{remedy}</p>
      </div>
    ) : (
      <div class="loading" role="status">
        <span class="hidden">Loading</span>
      </div>
    );
  }
  return (
    <Source.Provider value={live}>
      {failure && (
        <p class="notice warn">
          <span role="alert">{failure.message}</span> Showing data from {clock(live.at)}. {remedy}
        </p>
      )}
      <Warnings of={data} />
      {(data as { redacted?: boolean }).redacted && (
        <p class="notice">
          Some details require a token with the write role. <EnterToken />
        </p>
      )}
      <OutageShown.Provider value={outageShown || !!failure?.transient}>{children(data)}</OutageShown.Provider>
    </Source.Provider>
  );
}

function EnterToken() {
  return (
    <button class="small" onClick={enterToken}>
      Enter token
    </button>
  );
}

/** The `warnings` of a response, and the nodes that it lists as `missing`. */
export function Warnings({ of }: { of: unknown }) {
  const { warnings = [], missing = [] } = (of ?? {}) as { warnings?: string[]; missing?: string[] | Record<string, string> };
  const gaps = Array.isArray(missing)
    ? missing.slice(0, 1).map(() => `Data is missing for ${missing.join(", ")}, which did not respond in time.`)
    : Object.entries(missing).map(([node, reason]) => `${node}: ${reason}`);
  return <>{[...warnings, ...gaps].map((text) => <p class="notice warn">{text}</p>)}</>;
}

export interface Column<T> {
  name: string;
  cell: (row: T) => ComponentChildren;
  /** Whether the column is right-aligned, which makes numbers easier to compare. */
  numeric?: boolean;
}

interface TableProps<T> {
  label: string;
  rows: T[];
  columns: Column<T>[];
  id: (row: T) => string;
  tone?: (row: T) => Tone | undefined;
}

/** A table that is displayed as a list on narrow screens. The first column is the row header. */
export function Table<T>({ label, rows, columns, id, tone }: TableProps<T>) {
  return (
    <table aria-label={label}>
      <thead>
        <tr>
          {columns.map((column) => (
            <th scope="col" class={column.numeric ? "figure" : undefined}>
              {column.name || <span class="hidden">Actions</span>}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={id(row)} data-row={id(row)} class={tone?.(row)}>
            {columns.map((column, index) => {
              const Cell = index === 0 ? "th" : "td";
              return (
                <Cell
                  scope={index === 0 ? "row" : undefined}
                  class={column.numeric ? "figure" : undefined}
                  data-name={column.name}
                >
                  {column.cell(row)}
                </Cell>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface DialogProps {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
}

/** A modal dialog. The browser traps the focus while the dialog is open and restores the focus afterward. */
export function Dialog({ title, onClose, children }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null);
  const unmounted = useRef(false);
  const id = useId();
  useEffect(() => {
    const dialog = element.current!;
    dialog.showModal();
    return () => {
      unmounted.current = true;
      dialog.close();
    };
  }, []);
  return (
    <dialog ref={element} aria-labelledby={id} onClose={() => unmounted.current || onClose()}>
      <h2 id={id}>{title}</h2>
      {children}
    </dialog>
  );
}

/**
 * The number of trailing characters that remain visible when a name is shortened. This is enough for the random suffix
 * of a pod name followed by an instance number, such as "-x2kqp/0".
 */
const NAME_TAIL = 8;

/** A node or endpoint name that is shortened in the middle, because pod names differ at the end. */
export function ShortenedName({ text }: { text: string }) {
  return (
    <span class="shortened" title={text}>
      <span>{text.slice(0, -NAME_TAIL)}</span>
      <span>{text.slice(-NAME_TAIL)}</span>
    </span>
  );
}
