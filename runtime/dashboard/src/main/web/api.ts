/** A client for the admin API of the node that serves this page. */

const TOKEN_KEY = "actormesh.admin-token";
const TIMEOUT_MILLIS = 8_000;
/** The timeout of write requests. It is longer because the server waits until all nodes have applied the change. */
const CHANGE_TIMEOUT_MILLIS = 30_000;

/** A failed API request, with a message that can be shown to the user. */
export class Problem extends Error {
  constructor(
    readonly status: number,
    message: string,
    readonly code = "",
    readonly body: unknown = null,
  ) {
    super(message);
  }

  /** Whether the same request may succeed later. */
  get transient(): boolean {
    return this.status === 0 || this.status === 429 || this.status >= 500;
  }

  /** Whether the request needs a token, or a token with a higher role. */
  get denied(): boolean {
    return this.status === 401 || this.status === 403;
  }
}

/** A write without a reply, which the node may have applied. */
export class LostReply extends Problem {
  constructor(readonly reconnected = false) {
    super(0, `${reconnected ? "The reply was lost" : "The node has not replied"}, so the change may have been applied. Check before you repeat it.`);
  }
}

/** Dispatches "response" after each successful read. */
export const responses = new EventTarget();

/** Dispatches "invalidate" when loaded data may be outdated: after a change, even a failed one, and after a new token. */
export const invalidations = new EventTarget();
const invalidate = () => invalidations.dispatchEvent(new Event("invalidate"));

export interface Change {
  method: "PUT" | "POST" | "DELETE";
  body?: string;
  headers?: Record<string, string>;
  /** Whether the request only previews a change. */
  dryRun?: boolean;
}

/** Prompts the user for a token. `reason` explains why the current token was rejected; it is empty if there is no token. */
type TokenPrompt = (reason: string) => Promise<string>;

let tokenPrompt: TokenPrompt = () => Promise.reject(new Problem(401, "An admin token is required."));
let pendingToken: Promise<void> | null = null;
/** Whether the user has dismissed the token prompt. Prevents polling from opening the prompt again. */
let promptDismissed = false;

/** Registers the dialog that prompts for a token when the node requires one. */
export function onTokenNeeded(prompt: TokenPrompt): void {
  tokenPrompt = prompt;
}

/** Prompts for a token, even if the user has dismissed the prompt before. */
export function enterToken(): void {
  promptDismissed = false;
  (pendingToken ??= requestToken("")).catch(() => {});
}

/** The second argument of `JSON.parse`. Only recent browsers pass the source text of a value. */
export type Reviver = (key: string, value: unknown, context?: { source?: string }) => unknown;

export function get<T>(path: string, signal?: AbortSignal, reviver?: Reviver): Promise<T> {
  return send<T>(path, null, signal, reviver);
}

export function change<T>(path: string, request: Change): Promise<T> {
  promptDismissed = false;
  return send<T>(path, request)
    .catch((failure: Problem) => {
      // An error without a body is from a proxy, which may have forwarded the request.
      const lost = failure.status === 0 || (failure.status >= 500 && failure.body === null);
      throw lost && !request.dryRun ? new LostReply() : failure;
    })
    .finally(invalidate);
}

async function send<T>(path: string, request: Change | null, signal?: AbortSignal, reviver?: Reviver): Promise<T> {
  for (;;) {
    const token = sessionStorage.getItem(TOKEN_KEY);
    const response = await fetchWithTimeout(path, request, token, signal);
    const body: any = await response
      .text()
      .then((text) => JSON.parse(text, reviver))
      .catch(() => null);
    if (response.ok) {
      if (body === null) {
        // The body can be truncated, for example if the user navigates away. Do not treat it as a valid response.
        throw new Problem(0, "The node's response was incomplete.");
      }
      if (!request) {
        responses.dispatchEvent(new Event("response"));
      }
      // A challenge in a successful response means that a token with a higher role would reveal more.
      return response.headers.has("WWW-Authenticate") ? { ...body, redacted: true } : body;
    }
    const detail: string = body?.detail ?? `The node responded with status ${response.status}.`;
    // After a 403 response, a token with a higher role may succeed.
    const needsToken = response.status === 401 || (response.status === 403 && token !== null);
    if (!needsToken || promptDismissed) {
      throw new Problem(response.status, detail, body?.code, body);
    }
    if (token === sessionStorage.getItem(TOKEN_KEY)) {
      pendingToken ??= requestToken(token === null ? "" : detail);
      await pendingToken;
    }
  }
}

/** Opens the token prompt. Concurrent requests share one prompt. */
async function requestToken(reason: string): Promise<void> {
  try {
    let token = await tokenPrompt(reason);
    // The browser refuses to send other characters in a header.
    for (let invalid; (invalid = /[^\x20-\x7e]/u.exec(token)); ) {
      token = await tokenPrompt(`The token contains "${invalid[0]}", but only ASCII characters are allowed.`);
    }
    sessionStorage.setItem(TOKEN_KEY, token);
    invalidate();
  } catch (failure) {
    promptDismissed = true;
    throw failure;
  } finally {
    pendingToken = null;
  }
}

async function fetchWithTimeout(
  path: string,
  request: Change | null,
  token: string | null,
  signal?: AbortSignal,
): Promise<Response> {
  const timeout = AbortSignal.timeout(request ? CHANGE_TIMEOUT_MILLIS : TIMEOUT_MILLIS);
  const headers: Record<string, string> = { Accept: "application/json", ...request?.headers };
  if (token) {
    headers.Authorization = `Bearer ${token}`;
  }
  try {
    return await fetch(`../mesh/v1/${path}`, {
      method: request?.method ?? "GET",
      body: request?.body,
      headers,
      signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
      cache: "no-store",
      credentials: "omit",
    });
  } catch (failure) {
    if (signal?.aborted) {
      throw failure;
    }
    throw new Problem(0, "The node is not responding.");
  }
}
