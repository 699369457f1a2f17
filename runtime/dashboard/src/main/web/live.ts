import { useEffect, useState } from "preact/hooks";
import { allowTokenPrompt, get, Problem, type Reviver } from "./api";

/** The state of a polled API resource. */
export interface Live<T> {
  /** The last successful response. It is kept when later requests fail. */
  data?: T;
  /** The error of the last request, if that request failed. */
  failure?: Problem;
  /** The time of the last successful response, in epoch milliseconds. */
  at: number;
}

const latest = new Map<string, Live<unknown>>();

/**
 * Polls the admin API. At most one request is in flight, and polling pauses while the page is hidden.
 *
 * @param path the path relative to /mesh/v1/
 * @param delayMillis the delay between a response and the next request
 */
export function useLive<T>(path: string, delayMillis = 1000): Live<T> {
  const [, redraw] = useState(0);
  useEffect(() => watch(path, delayMillis, () => redraw((count) => count + 1)), [path, delayMillis]);
  return (latest.get(path) ?? { at: 0 }) as Live<T>;
}

/**
 * Loads a resource when its path changes or `reload` is called. Use it instead of polling for routes that require a token,
 * because each such request is written to the audit log.
 *
 * @param path the path relative to /mesh/v1/
 */
export function useOnDemand<T>(path: string, reviver?: Reviver): Live<T> & { reload: () => void } {
  const [live, setLive] = useState<Live<T>>({ at: 0 });
  const [reloads, setReloads] = useState(0);
  useEffect(() => {
    const controller = new AbortController();
    allowTokenPrompt();
    get<T>(path, controller.signal, reviver).then(
      (data) => setLive({ data, at: Date.now() }),
      (failure) => controller.signal.aborted || setLive((previous) => ({ ...previous, failure })),
    );
    return () => controller.abort();
  }, [path, reloads]);
  return { ...live, reload: () => setReloads((count) => count + 1) };
}

function watch(path: string, delayMillis: number, onUpdate: () => void): () => void {
  const controller = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let inFlight = false;
  const poll = async () => {
    if (inFlight || document.hidden) {
      return;
    }
    inFlight = true;
    clearTimeout(timer);
    await refresh(path, controller.signal);
    inFlight = false;
    if (!controller.signal.aborted) {
      onUpdate();
      timer = setTimeout(poll, delayMillis);
    }
  };
  document.addEventListener("visibilitychange", poll, { signal: controller.signal });
  void poll();
  return () => {
    controller.abort();
    clearTimeout(timer);
  };
}

async function refresh(path: string, signal: AbortSignal): Promise<void> {
  try {
    latest.set(path, { data: await get(path, signal), at: Date.now() });
  } catch (failure) {
    if (!signal.aborted) {
      latest.set(path, { at: 0, ...latest.get(path), failure: failure as Problem });
    }
  }
}
