/** The parts that the pages of consumers and workflows share. They print the statuses and the actions that the API states. */
import { useState } from "preact/hooks";
import { change } from "./api";
import { Confirmation } from "./confirmation";
import { count, moment } from "./format";
import { useChange } from "./live";
import { ErrorNotice, State, type Tone } from "./parts";
import { setQuery, useRoute } from "./route";
import type { WorkActions, WorkStatus } from "./types";

const TONES: Partial<Record<WorkStatus, Tone>> = {
  "not running": "bad",
  stuck: "bad",
  failed: "bad",
  running: "good",
  completed: "good",
  waiting: "idle",
};

export function toneOf(status: WorkStatus): Tone {
  return TONES[status] ?? "warn";
}

export function Status({ of: { status } }: { of: { status: WorkStatus } }) {
  return <State tone={toneOf(status)}>{status}</State>;
}

export function nextAttempt({ nextAttempt: next }: { nextAttempt?: string }): string {
  return !next ? "none" : next === "now" ? next : moment(next);
}

/** Formats a count, with a plus sign if it is a lower bound. */
export function counted(value: number, { lowerBounds }: { lowerBounds: boolean }): string {
  return count(value) + (lowerBounds ? "+" : "");
}

export function nodes({ runningOn, missingOn }: { runningOn: string[]; missingOn: string[] }): string {
  return runningOn.length + (runningOn.length > 0 && missingOn.length > 0 ? ` (not on ${missingOn.join(", ")})` : "");
}

/** The buttons that page through a list. `cursor` is the parameter of the URL that holds the list's position. */
export function Pager({ next, cursor = "after", of }: { next?: string; cursor?: string; of?: string }) {
  const { query } = useRoute();
  const button = (label: string, value: string) => (
    <button aria-label={of && `${label} of ${of}`} onClick={() => setQuery({ ...query, [cursor]: value })}>
      {label}
    </button>
  );
  return query[cursor] || next ? (
    <div class="tools">
      {query[cursor] && button("First page", "")}
      {next && button("Next page", next)}
    </div>
  ) : null;
}

/** The button and the request of an action. */
interface Offer {
  label: string;
  /** The accessible name, if the label does not identify the target. */
  name?: string;
  /** The path of the POST request. It names the step or the event that is shown. */
  path: string;
  /** The message that is shown after the change. */
  done: string;
  /** The dialog of an action that cannot be undone. */
  confirm?: { title: string; text: string; withReason?: boolean; after?: () => void };
}

type Offers = Partial<Record<WorkActions[number], Offer>>;

/** The offers that a consumer and a workflow have in common. */
export function pauseOffers(consumer: string): Offers {
  const path = `consumers/${encodeURIComponent(consumer)}`;
  return {
    pause: { label: "Pause", path: `${path}/pause`, done: "Paused on all nodes." },
    resume: { label: "Resume", path: `${path}/resume`, done: "Resuming." },
  };
}

/** Returns a function that renders a button for each possible action, and an element with the dialog and the last outcome. */
export function useActions() {
  const { run, busy, failure } = useChange();
  const [done, setDone] = useState("");
  const [chosen, choose] = useState<Offer>();
  const [reason, setReason] = useState("");
  const start = (offer: Offer) => {
    setDone("");
    setReason("");
    run(async () => (offer.confirm ? choose(offer) : change(offer.path, { method: "POST" }).then(() => setDone(offer.done))));
  };
  const buttons = (possible: WorkActions, offers: Offers) =>
    possible
      .flatMap((action) => offers[action] ?? [])
      .map((offer) => (
        <button key={offer.label} aria-label={offer.name} aria-disabled={busy} onClick={() => start(offer)}>
          {offer.label}
        </button>
      ));
  const outcome = (
    <>
      <ErrorNotice failure={failure} />
      {done && (
        <p class="notice" role="status">
          {done}
        </p>
      )}
      {chosen?.confirm && (
        <Confirmation
          {...chosen.confirm}
          action={chosen.label}
          path={reason ? `${chosen.path}&reason=${encodeURIComponent(reason)}` : chosen.path}
          dismiss="Back"
          onDone={() => (setDone(chosen.done), chosen.confirm?.after?.())}
          onClose={() => choose(undefined)}
        >
          {chosen.confirm.withReason && (
            <label>
              Reason (optional)
              <input maxLength={200} value={reason} onInput={(event) => setReason(event.currentTarget.value)} />
            </label>
          )}
        </Confirmation>
      )}
    </>
  );
  return { buttons, outcome };
}
